package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// Words holds a mistake's texts for the student, and Apply changes the rule that Replaces names. In Shows, an
// example of the mistake, 5, 6 and 7 are brokers, and m1 and m2 are records. r.Steps.Lead lists the actions
// for when a broker becomes leader, and Vacate those for when none does.

// newLeaders returns the mistakes about the state with which a new leader begins.
func newLeaders() []Mistake {
	return []Mistake{
		isrResetOnElection(), isrAllLiveOnElection(), newLeaderHWIsLEO(),
		followersRemembered(), acksAfterElection(),
	}
}

func isrResetOnElection() Mistake {
	return Mistake{
		Words: metadata{
			ID: "isr-reset-on-election", Title: "the program starts a new leader alone in the ISR",
			Topic: Elections, Stage: "3-election",
			Does: "The program leaves a new leader alone in the ISR, and keeps the others out until they join again " +
				"by a fetch.",
			Tempting: "It knows nothing about its followers, so it can only be sure of itself.",
			LessonSays: "The controller keeps the ISR and removes only dead brokers. Its members have every committed " +
				"record, whichever of them leads.",
			Shows: "Brokers 5, 6, 7; CRASH 5, STATUS: a right program prints LEADER=6 EPOCH=1 ISR=6,7; this one " +
				"prints ISR=6.",
			Hint:     "Does broker 7 lose a record because broker 5 died?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			r.Steps.Lead = steplist.InsertAfter(r.Steps.Lead, failover.BeginEpoch, failover.ResetISR)
		},
	}
}

func isrAllLiveOnElection() Mistake {
	return Mistake{
		Words: metadata{
			ID: "isr-all-live-on-election", Title: "the program fills a new leader's ISR with all live brokers",
			Topic: Elections, Stage: "3-election",
			Does:     "The program puts every live broker in a new leader's ISR, including those that were outside it.",
			Tempting: "At the start every replica is in the ISR, and this is a new start.",
			LessonSays: "The controller keeps the ISR and removes only dead brokers. A broker outside it joins only " +
				"through its own fetch.",
			Shows: "REPLICAS 7 6 5: CRASH 7, START 7, CRASH 6. A right program prints LEADER=5 ISR=5; this one " +
				"prints ISR=7,5.",
			Hint:     "What has broker 7 fetched since it came back?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			r.Steps.Lead = steplist.InsertAfter(r.Steps.Lead, failover.BeginEpoch, failover.FillISR)
		},
	}
}

func newLeaderHWIsLEO() Mistake {
	return Mistake{
		Words: metadata{
			ID: "new-leader-hw-is-leo", Title: "the program treats a new leader's whole log as committed",
			Topic: Elections, Stage: "3-election",
			Does:     "The program sets a new leader's high watermark to the end of its log.",
			Tempting: "Its log is the truth from now on.",
			LessonSays: `"There may be committed records between a new leader's HW and LEO", and others that are not. ` +
				`It keeps its own HW until the ISR has fetched.`,
			Shows: "Brokers 5, 6, 7; PRODUCE m1, FETCH 6, CRASH 5: a right program prints HW=0 for broker 6, since " +
				"7 lacks m1. This one prints HW=1.",
			Hint:     "Which other brokers have those records? What if this leader dies in the next line?",
			Replaces: "LeaderHW",
		},
		Apply: func(r *rules) {
			r.LeaderHW = (*failover.Broker).LEO
		},
	}
}

func followersRemembered() Mistake {
	return Mistake{
		Words: metadata{
			ID: "followers-remembered", Title: "the program keeps the followers' LEOs across an election",
			Topic: Elections, Stage: "3-election",
			Does:     "The program lets a new leader use what the old one knew of the followers' LEOs.",
			Tempting: "The followers are the same, and the numbers are right there.",
			LessonSays: `When a broker becomes leader "it sets each follower's LEO to unknown". Its log differs from ` +
				`the old one's, so old offsets prove nothing.`,
			Shows: "PRODUCE m1, FETCH 7 twice, CRASH 5, PRODUCE m2: broker 7 asked for offset 1 before, and this " +
				"program answers m2 with ERROR=NONE OFFSET=0. A right one waits.",
			Hint:     "A follower at LEO 1 has a record at offset 0. Is it this leader's record?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			r.Steps.Lead = steplist.Without(r.Steps.Lead, failover.ForgetFollowers)
		},
	}
}

func acksAfterElection() Mistake {
	return Mistake{
		Words: metadata{
			ID: "acks-after-election", Title: "the program lets a new leader answer the old one's requests",
			Topic: Elections, Stage: "3-election",
			Does: "The program answers producers that waited for the old leader when the new one's high watermark " +
				"passes their offset.",
			Tempting: "The offset is committed now, so it seems right to tell the producer.",
			LessonSays: "The requests were sent to a leader that is gone, along with its connections. A different record " +
				"may now be at their offset.",
			Shows: "PRODUCE m1, CRASH 5, PRODUCE m2: the only record of broker 6 is m2. This program prints " +
				"PRODUCE=m1 ERROR=NONE OFFSET=0 besides.",
			Hint:     "Which broker received the request, and can it still answer?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			r.Steps.Lead = steplist.Without(r.Steps.Lead, failover.DropRequests)
			r.Steps.Vacate = steplist.Without(r.Steps.Vacate, failover.DropRequests)
		},
	}
}
