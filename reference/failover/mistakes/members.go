package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// This file defines the mistakes about the ISR and the high watermark when a broker goes down or comes back.
// r.Steps.Down lists the actions of CRASH and STOP, and r.Steps.Up lists those of START.

// members returns the mistakes about brokers that go down and come back.
func members() []Mistake {
	return []Mistake{
		isrKeepsDead(), isrEmptied(), hwNotOnShrink(),
		rejoinOnStart(), rejoinAtLeaderLEO(), hwLostOnStart(),
	}
}

func isrKeepsDead() Mistake {
	return Mistake{
		ID: "isr-keeps-dead", Title: "the program keeps a dead broker in the ISR",
		Topic: Members, Stage: "2-members", Seen: "KAFKA-948 and KAFKA-3096",
		Does:     "The program keeps a broker that dies in the ISR, so the high watermark waits for that broker.",
		Tempting: "In the lesson only CHECK removes members, and this track has no CHECK.",
		LessonSays: "A broker that goes down leaves the ISR. The only exception is the last member, which stays if " +
			"ELR is off.",
		Shows: "CRASH 6, STATUS: a right program prints ISR=5; this one prints ISR=5,6.",
		Hint: "A broker that goes down leaves the ISR, except the last member with ELR off. Does your CRASH or STOP " +
			"always keep it in the ISR?",
		Replaces: "LeavesISR",
		Apply: func(r *rules) {
			r.LeavesISR = func(*failover.Config, *failover.State) bool { return false }
		},
	}
}

func isrEmptied() Mistake {
	return Mistake{
		ID: "isr-emptied", Title: "the program removes the last member from the ISR with ELR off",
		Topic: Members, Stage: "3-election", Seen: "apache/fluss pull 769",
		Does: "The program removes the last member of the ISR when it dies, even with ELR off, and so empties " +
			"the ISR.",
		Tempting: "Dead brokers leave the ISR; why should there be an exception?",
		LessonSays: "With ELR off the last member stays in the ISR when it goes down. The ISR then says which broker " +
			"may lead again.",
		Shows: "CRASH 5 and CRASH 6 with ELR off: a right program prints LEADER=- and ISR=6, and waits for 6. " +
			"This one prints ISR=-.",
		Hint: "With ELR off, the last member stays in the ISR when it goes down. Do you remove a broker even when " +
			"it is the only member?",
		Replaces: "LeavesISR",
		Apply: func(r *rules) {
			r.LeavesISR = func(*failover.Config, *failover.State) bool { return true }
		},
	}
}

func hwNotOnShrink() Mistake {
	return Mistake{
		ID: "hw-not-on-shrink", Title: "the program does not raise the HW when a follower goes down",
		Topic: Members, Stage: "2-members", Seen: "KAFKA-13091",
		Does: "The program leaves the high watermark where it was when a member leaves the ISR, until the next " +
			"fetch or PRODUCE.",
		Tempting: "No follower has fetched anything, so why should the HW move?",
		LessonSays: "When a follower goes down, raise the HW: that follower may have had the smallest LEO in the ISR. " +
			"Then answer the waiting records that are below the HW.",
		Shows: "PRODUCE m1, CRASH 6: the leader is alone in the ISR, and a right program prints PRODUCE=m1 " +
			"ERROR=NONE in the CRASH. This one prints nothing.",
		Hint: "The HW can rise when a follower leaves the ISR. Is the step that raises the HW missing after a " +
			"follower's CRASH or STOP?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Down = steplist.Without(r.Steps.Down, failover.RaiseHW)
			r.Steps.Restart = steplist.Without(r.Steps.Restart, failover.RaiseHW)
		},
		Variants: []func(*rules){
			func(r *rules) { r.Steps.Down = steplist.Without(r.Steps.Down, failover.RaiseHW) },
		},
	}
}

func rejoinOnStart() Mistake {
	return Mistake{
		ID: "rejoin-on-start", Title: "the program adds a broker to the ISR as soon as it is up",
		Topic: Members, Stage: "2-members",
		Does:     "The program puts a broker back into the ISR at START, even if its log is behind.",
		Tempting: "It left because it died; now it is back.",
		LessonSays: "A broker does not join the ISR by starting. It joins only at a FETCH, because it may have missed " +
			"records while it was down.",
		Shows: "CRASH 6, START 6, STATUS: a right program prints ISR=5, since 6 has not fetched yet. This one " +
			"prints ISR=5,6.",
		Hint:     "A broker joins the ISR only at a FETCH, not by starting. Does your START add it to the ISR?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Up = steplist.InsertAfter(r.Steps.Up, failover.ReadHW, failover.ForceJoinISR)
		},
		Variants: []func(*rules){
			func(r *rules) {
				r.Steps.Up = steplist.InsertAfter(r.Steps.Up, failover.ElectIfVacant, failover.ForceJoinISR)
			},
		},
	}
}

func rejoinAtLeaderLEO() Mistake {
	return Mistake{
		ID: "rejoin-at-leader-leo", Title: "the program lets a broker join the ISR only at the leader's LEO",
		Topic: Members, Stage: "2-members", Seen: "KAFKA-4485",
		Does:     "The program keeps a broker out of the ISR until it asks for the end of the leader's log.",
		Tempting: "In sync sounds like having everything.",
		LessonSays: "A follower joins if its offset is at or above the leader's HW, and at or above the offset where " +
			"the leader's epoch began. It does not need the leader's whole log.",
		Shows: "Brokers 5 and 7 hold the HW at 1 and m2 waits for 7. Broker 6 asks for offset 1: a right " +
			"program prints ISR=5,6,7; this one prints ISR=5,7.",
		Hint: "To join, a follower needs to reach only the HW and the start of the epoch. Do you compare its " +
			"offset with the leader's LEO?",
		Replaces: "Joins",
		Apply: func(r *rules) {
			r.Joins = func(s *failover.State, offset int) bool { return offset >= s.Brokers[s.Leader].LEO() }
		},
	}
}

func hwLostOnStart() Mistake {
	return Mistake{
		ID: "hw-lost-on-start", Title: "the program starts a broker with HW 0",
		Topic: Members, Stage: "2-members",
		Does:       "The program gives a broker that comes up a high watermark of 0 instead of the one on its disk.",
		Tempting:   "It is a new process, and a leader will tell it soon.",
		LessonSays: "A broker comes up with the log and the HW that it has on disk. START changes neither of them.",
		Shows: "Broker 6 knows HW=1 from its third fetch, dies and starts: a right program prints " +
			"HW=1 for broker 6 at the next STATUS, this one HW=0.",
		Hint:     "A broker starts with the HW that it had while it was down. Does your START set the HW to 0?",
		Replaces: "HWOnStart",
		Apply: func(r *rules) {
			r.HWOnStart = func(int) int { return 0 }
		},
		Variants: []func(*rules){
			func(r *rules) {
				r.HWOnStart = func(int) int { return 0 }
				r.Steps.Restart = steplist.Without(r.Steps.Restart, failover.ReadHW)
			},
		},
	}
}
