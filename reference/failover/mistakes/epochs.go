package mistakes

import "isrgrade/reference/failover"

// This file defines wrong versions of the rule NextEpoch. In the correct rule, the leader epoch increases at each
// change of leader, and at no other time.

// epochs returns the mistakes about when the leader epoch increases.
func epochs() []Mistake {
	return []Mistake{epochNotBumped(), epochOnlyWithLeader(), epochOnISRChange()}
}

func epochNotBumped() Mistake {
	return Mistake{
		ID: "epoch-not-bumped", Title: "the program never changes the epoch",
		Topic: Elections, Stage: "3-election",
		Does:     "The program leaves the leader epoch at 0 when the leader changes.",
		Tempting: "Nothing uses the epoch until logs are truncated.",
		LessonSays: "The epoch goes up by one whenever the leader changes. Each record keeps its epoch, which shows " +
			"which leader wrote it.",
		Shows:    "CRASH 5, STATUS: a right program prints LEADER=6 EPOCH=1; this one prints LEADER=6 EPOCH=0.",
		Hint:     "The epoch goes up by one whenever the leader changes. Does your epoch stay at 0?",
		Replaces: "NextEpoch",
		Apply: func(r *rules) {
			r.NextEpoch = func(epoch int, _ failover.Change) int { return epoch }
		},
	}
}

func epochOnlyWithLeader() Mistake {
	return Mistake{
		ID: "epoch-only-with-leader", Title: "the program keeps the epoch when the leader dies and nobody leads",
		Topic: Elections, Stage: "3-election",
		Does: "The program raises the epoch when a broker becomes leader, but not when the leader goes down and " +
			"nobody takes over.",
		Tempting:   "Nothing can be written in an epoch without a leader, so why count it?",
		LessonSays: "The epoch goes up by one whenever the leader changes, also when it changes to nobody.",
		Shows:      "CRASH 5, CRASH 6, STATUS: a right program prints LEADER=- EPOCH=2; this one prints LEADER=- EPOCH=1.",
		Hint: "The epoch also goes up when the leader changes to nobody. Do you add 1 only when the election finds " +
			"a new leader?",
		Replaces: "NextEpoch",
		Apply: func(r *rules) {
			r.NextEpoch = func(epoch int, change failover.Change) int {
				if change == failover.NewLeader {
					return epoch + 1
				}
				return epoch
			}
		},
	}
}

func epochOnISRChange() Mistake {
	return Mistake{
		ID: "epoch-on-isr-change", Title: "the program raises the epoch at any change of the ISR",
		Topic: Elections, Stage: "3-election", Seen: "Kafka before 3.6 (KAFKA-15021)",
		Does:       "The program raises the epoch whenever the ISR changes, even if the leader stays the same.",
		Tempting:   "Something about the partition has changed, and epochs count changes.",
		LessonSays: "The epoch goes up by one whenever the leader changes, and at no other time.",
		Shows:      "CRASH 6, STATUS: a right program prints LEADER=5 EPOCH=0; this one prints LEADER=5 EPOCH=1.",
		Hint: "The epoch goes up only when the leader changes. Do you also raise it when a broker joins or " +
			"leaves the ISR?",
		Replaces: "NextEpoch",
		Apply: func(r *rules) {
			r.NextEpoch = func(epoch int, _ failover.Change) int { return epoch + 1 }
		},
	}
}
