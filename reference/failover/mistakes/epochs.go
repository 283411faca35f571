package mistakes

import "isrgrade/reference/failover"

// Words holds a mistake's texts for the student, and Apply changes the rule that Replaces names. In Shows, an
// example of the mistake, 5, 6 and 7 are brokers, and m1 and m2 are records.

// epochs returns the mistakes about when the leader epoch increases.
func epochs() []Mistake {
	return []Mistake{epochNotBumped(), epochOnlyWithLeader(), epochOnISRChange()}
}

func epochNotBumped() Mistake {
	return Mistake{
		Words: metadata{
			ID: "epoch-not-bumped", Title: "the program never changes the epoch",
			Topic: Elections, Stage: "3-election",
			Does:     "The program leaves the leader epoch at 0 when the leader changes.",
			Tempting: "Nothing uses the epoch until logs are truncated.",
			LessonSays: `The controller picks the next leader "and bumps the leader epoch". Without it a record does not ` +
				`show which leader wrote it.`,
			Shows:    "CRASH 5, STATUS: a right program prints LEADER=6 EPOCH=1; this one prints LEADER=6 EPOCH=0.",
			Hint:     "How would you tell two records at the same offset apart, written by two leaders?",
			Replaces: "NextEpoch",
		},
		Apply: func(r *rules) {
			r.NextEpoch = func(epoch int, _ failover.Change) int { return epoch }
		},
	}
}

func epochOnlyWithLeader() Mistake {
	return Mistake{
		Words: metadata{
			ID: "epoch-only-with-leader", Title: "the program keeps the epoch when the leader is lost",
			Topic: Elections, Stage: "3-election",
			Does: "The program raises the epoch when a broker becomes leader, but not when the partition loses its " +
				"leader.",
			Tempting: "Nothing can be written in an epoch without a leader, so why count it?",
			LessonSays: "Every change of leader counts, including to no leader (PartitionRegistration.merge), so that the " +
				"old leader cannot be mistaken for the current one.",
			Shows:    "CRASH 5, CRASH 6, STATUS: a right program prints LEADER=- EPOCH=2; this one prints LEADER=- EPOCH=1.",
			Hint:     "Is going from a leader to none a change?",
			Replaces: "NextEpoch",
		},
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
		Words: metadata{
			ID: "epoch-on-isr-change", Title: "the program raises the epoch at any change of the ISR",
			Topic: Elections, Stage: "3-election", Seen: "Kafka before 3.6 (KAFKA-15021)",
			Does:     "The program raises the epoch whenever the ISR changes, though the leader stays.",
			Tempting: "Something about the partition has changed, and epochs count changes.",
			LessonSays: `The leader epoch "goes up by one every time the partition's leader changes". The ISR has its own ` +
				`counter, the partition epoch.`,
			Shows:    "CRASH 6, STATUS: a right program prints LEADER=5 EPOCH=0; this one prints LEADER=5 EPOCH=1.",
			Hint:     "It is called the leader epoch. Which changes should it count?",
			Replaces: "NextEpoch",
		},
		Apply: func(r *rules) {
			r.NextEpoch = func(epoch int, _ failover.Change) int { return epoch + 1 }
		},
	}
}
