package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// startAndMinISR returns the mistakes about the initial state, in which every replica should be in the set of in-sync
// replicas (ISR), and about accepting writes, which needs at least MIN_ISR of them.
func startAndMinISR() []Mistake {
	return []Mistake{
		isrStartsWithLeader(),
		minISRStrict(),
		minISRIgnored(),
		minISRIsEveryone(),
		memberAtFirstFetch(),
	}
}

func isrStartsWithLeader() Mistake {
	return Mistake{
		ID: "isr-starts-with-leader", Title: "the program starts with only the leader in the ISR",
		Topic: StartAndMinISR, Stage: "1-log", Seen: 3,
		Does: "The program puts only the leader in the ISR at the start, and keeps each follower out until it " +
			"joins by a fetch.",
		Tempting: "Nobody has shown up yet, so an empty list looks honest.",
		LessonSays: "The exercise starts with every replica in the ISR and every number at 0; the worked trace " +
			"finds everyone in sync at its first STATUS.",
		Shows: "4 records at t=0, no fetch. At t=10 a right program prints HW=0 ISR=5,6; this one prints " +
			"HW=4 ISR=5.",
		Hint:     "At the start every replica is in the ISR. Do you put only the leader there?",
		Replaces: "Start",
		Apply: func(r *isr.Rules) {
			r.Start = startWithLeaderOnly(r.Start)
		},
	}
}

func startWithLeaderOnly(begin func(*isr.Config, *isr.State)) func(*isr.Config, *isr.State) {
	return func(c *isr.Config, s *isr.State) {
		begin(c, s)
		for i := isr.Leader + 1; i < len(s.Replicas); i++ {
			s.Replicas[i].InISR = false
		}
	}
}

func minISRStrict() Mistake {
	return Mistake{
		ID: "min-isr-strict", Title: "the program needs one more member than MIN_ISR for writes",
		Topic: StartAndMinISR, Stage: "7-min-isr",
		Does:     "The program refuses writes when the ISR has exactly min.insync.replicas members.",
		Tempting: `"At least 2 replicas" is easily read as 2 besides the leader, and it is easy to type > for >=.`,
		LessonSays: "An ISR of exactly min.insync.replicas members is large enough, and the leader is one of its " +
			"members.",
		Shows: "MIN_ISR 2 and both replicas in sync. At t=0 a right program prints WRITES=OK; this one " +
			"prints WRITES=NOT_ENOUGH_REPLICAS.",
		Hint: "Exactly MIN_ISR members are enough, and the leader is one of them. Do you leave out the leader, or " +
			"require more than MIN_ISR?",
		Replaces: "AcceptsWrites",
		Apply: func(r *isr.Rules) {
			r.AcceptsWrites = func(c *isr.Config, isrSize int) bool {
				return isrSize > c.MinISR
			}
		},
	}
}

func minISRIgnored() Mistake {
	return Mistake{
		ID: "min-isr-ignored", Title: "the program accepts writes even if the ISR is too small",
		Topic: StartAndMinISR, Stage: "7-min-isr", Seen: 4,
		Does:     "The program accepts writes even when the ISR has fewer than min.insync.replicas members.",
		Tempting: "The header line is read and set aside, and most traces never shrink that far.",
		LessonSays: "Writes are refused while the ISR has fewer than min.insync.replicas members. Replicas outside " +
			"the ISR do not count.",
		Shows: "LAG_MAX 500, MIN_ISR 2. 4 records at t=0, no fetch. At t=501 a right program prints ISR=5 " +
			"WRITES=NOT_ENOUGH_REPLICAS; this one prints WRITES=OK.",
		Hint:     "Is the comparison with MIN_ISR missing? If not, do you count all replicas instead of the ISR, or never store MIN_ISR?",
		Replaces: "AcceptsWrites",
		Apply: func(r *isr.Rules) {
			r.AcceptsWrites = func(*isr.Config, int) bool {
				return true
			}
		},
	}
}

func minISRIsEveryone() Mistake {
	return Mistake{
		ID: "min-isr-is-everyone", Title: "the program refuses writes unless all replicas are in sync",
		Topic: StartAndMinISR, Stage: "7-min-isr",
		Does:     "The program accepts writes only while the whole replica list is in sync.",
		Tempting: `acks=all says "all", and that sounds like all replicas.`,
		LessonSays: "Writes are accepted as long as the ISR has at least min.insync.replicas members. One slow " +
			"follower must not stop them.",
		Shows: "LAG_MAX 500, MIN_ISR 2. Broker 6 is caught up at t=100, broker 7 never fetches. At t=550 a " +
			"right program prints ISR=5,6 WRITES=OK; this one prints WRITES=NOT_ENOUGH_REPLICAS.",
		Hint:     "MIN_ISR members are enough. Do you require all replicas to be in the ISR?",
		Replaces: "AcceptsWrites",
		Apply: func(r *isr.Rules) {
			r.AcceptsWrites = func(c *isr.Config, isrSize int) bool {
				return isrSize == len(c.Replicas)
			}
		},
	}
}

func memberAtFirstFetch() Mistake {
	return Mistake{
		ID: "member-at-first-fetch", Title: "the program adds a follower to the ISR at its first fetch",
		Topic: StartAndMinISR, Stage: "1-log",
		Does: "The program does not know a follower until its first fetch, and then makes it a member of the " +
			"ISR, wherever it is in the log.",
		Tempting: "Adding each broker to the map at its first fetch saves setting the map up.",
		LessonSays: "The exercise starts with every replica in the ISR: REPLICAS names them all, so none is a " +
			"newcomer when it first fetches.",
		Shows: "4 records at t=0, no fetch. At t=10 a right program prints HW=0 ISR=5,6; this one prints HW=4 " +
			"ISR=5. After a fetch from offset 0 at t=20 both print ISR=5,6 at t=30.",
		Hint:     "Every broker of REPLICAS starts in the ISR. Do you create a follower only when it first fetches?",
		Replaces: "Start",
		Apply: func(r *isr.Rules) {
			r.Start = startWithLeaderOnly(r.Start)
			r.Steps.Fetch = steplist.Prepend(r.Steps.Fetch, isr.AdmitNewcomer) // adds a follower at its first fetch
		},
	}
}
