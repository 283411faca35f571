package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// This file defines the mistakes about what happens right after an election. r.Steps.Lead lists the actions for when a
// broker becomes leader, and r.Steps.Vacate lists the actions for when the partition is left without a leader.

// newLeaders returns the mistakes about the state with which a new leader begins.
func newLeaders() []Mistake {
	return []Mistake{
		isrResetOnElection(), isrAllLiveOnElection(), newLeaderHWIsLEO(),
		followersRemembered(), acksAfterElection(),
	}
}

func isrResetOnElection() Mistake {
	return Mistake{
		ID: "isr-reset-on-election", Title: "the program removes all followers from the ISR at an election",
		Topic: Elections, Stage: "3-election",
		Does: "The program leaves a new leader alone in the ISR, and keeps the others out until they join again " +
			"by a fetch.",
		Tempting: "It knows nothing about its followers, so it can only be sure of itself.",
		LessonSays: "When a member of the ISR is elected, the other members stay in the ISR. Only the broker that " +
			"went down leaves it.",
		Shows: "Brokers 5, 6, 7; CRASH 5, STATUS: a right program prints LEADER=6 EPOCH=1 ISR=6,7; this one " +
			"prints ISR=6.",
		Hint: "When a member of the ISR is elected, the other members stay. Do you set the ISR to the new " +
			"leader alone?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Lead = steplist.InsertAfter(r.Steps.Lead, failover.BeginEpoch, failover.ResetISR)
		},
	}
}

func isrAllLiveOnElection() Mistake {
	return Mistake{
		ID: "isr-all-live-on-election", Title: "the program adds every broker that is up to the ISR at an election",
		Topic: Elections, Stage: "3-election",
		Does: "The program puts every broker that is up in a new leader's ISR, including those that were " +
			"outside it.",
		Tempting:   "At the start every replica is in the ISR, and this is a new start.",
		LessonSays: "An election adds no follower to the ISR. A follower outside the ISR joins only at its own FETCH.",
		Shows: "REPLICAS 7 6 5: CRASH 7, START 7, CRASH 6. A right program prints LEADER=5 ISR=5; this one " +
			"prints ISR=7,5.",
		Hint:     "A follower joins the ISR only at its own FETCH. Does your election add every broker that is up?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Lead = steplist.InsertAfter(r.Steps.Lead, failover.BeginEpoch, failover.FillISR)
		},
	}
}

func newLeaderHWIsLEO() Mistake {
	return Mistake{
		ID: "new-leader-hw-is-leo", Title: "the program sets a new leader's HW to its LEO",
		Topic: Elections, Stage: "3-election",
		Does:     "The program sets a new leader's high watermark to the end of its log.",
		Tempting: "Its log is the truth from now on.",
		LessonSays: "A new leader keeps its own HW. It raises the HW by the usual rule, so only after every other " +
			"member of the ISR has fetched from it.",
		Shows: "Brokers 5, 6, 7; PRODUCE m1, FETCH 6, CRASH 5: a right program prints HW=0 for broker 6, since " +
			"7 lacks m1. This one prints HW=1.",
		Hint: "A new leader keeps its own HW, and then raises it by the usual rule. Do you set its HW to its " +
			"LEO at the election?",
		Replaces: "LeaderHW",
		Apply: func(r *rules) {
			r.LeaderHW = (*failover.Broker).LEO
		},
	}
}

func followersRemembered() Mistake {
	return Mistake{
		ID: "followers-remembered", Title: "the program keeps the followers' LEOs after an election",
		Topic: Elections, Stage: "3-election",
		Does:     "The program lets a new leader use what the old one knew of the followers' LEOs.",
		Tempting: "The followers are the same, and the numbers are right there.",
		LessonSays: "For a new leader, every follower's LEO is unknown until that follower's next fetch. The old " +
			"numbers were about the old leader's log.",
		Shows: "PRODUCE m1, FETCH 7 twice, CRASH 5, PRODUCE m2: broker 7 asked for offset 1 before, and this " +
			"program answers m2 with ERROR=NONE OFFSET=0. A right one waits.",
		Hint:     "A new leader knows no follower's LEO. Do you keep the old LEOs after an election?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Lead = steplist.Without(r.Steps.Lead, failover.ForgetFollowers)
		},
	}
}

func acksAfterElection() Mistake {
	return Mistake{
		ID: "acks-after-election", Title: "the program lets a new leader answer the old one's requests",
		Topic: Elections, Stage: "3-election",
		Does: "The program answers producers that waited for the old leader when the new one's high watermark " +
			"passes their offset.",
		Tempting: "The offset is committed now, so it seems right to tell the producer.",
		LessonSays: "Records that waited for the old leader are never answered. The new leader may have a different " +
			"record at the same offset.",
		Shows: "PRODUCE m1, CRASH 5, PRODUCE m2: the only record of broker 6 is m2. This program prints " +
			"PRODUCE=m1 ERROR=NONE OFFSET=0 besides.",
		Hint: "Records that waited for the old leader are never answered. Do you keep the list of waiting records " +
			"when the leader changes?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Lead = steplist.Without(r.Steps.Lead, failover.DropRequests)
			r.Steps.Vacate = steplist.Without(r.Steps.Vacate, failover.DropRequests)
		},
	}
}
