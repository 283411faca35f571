package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// Words holds a mistake's texts for the student, and Apply changes the rule that Replaces names. In Shows, an
// example of the mistake, 5, 6 and 7 are brokers, and m1 and m2 are records. The ELR (eligible leader
// replicas) is an optional list of brokers that left the ISR but are safe to elect. r.Steps lists the actions
// of each command: Down for CRASH and STOP, and Up for START.

// members returns the mistakes about brokers that go down and come back.
func members() []Mistake {
	return []Mistake{
		isrKeepsDead(), isrEmptied(), hwNotOnShrink(),
		rejoinOnStart(), rejoinAtLeaderLEO(), hwLostOnStart(),
	}
}

func isrKeepsDead() Mistake {
	return Mistake{
		Words: metadata{
			ID: "isr-keeps-dead", Title: "the program keeps a dead broker in the ISR",
			Topic: Members, Stage: "2-members", Seen: "KAFKA-948 and KAFKA-3096",
			Does:     "The program keeps a broker that dies in the ISR, so the high watermark waits for that broker.",
			Tempting: "In the lesson only CHECK removes members, and this track has no CHECK.",
			LessonSays: "The controller notices the death and removes the broker from every ISR that it is in, " +
				"unless it is the last member.",
			Shows:    "CRASH 6, STATUS: a right program prints ISR=5; this one prints ISR=5,6.",
			Hint:     "This track has no timeouts. Which commands remove a dead broker from the ISR?",
			Replaces: "LeavesISR",
		},
		Apply: func(r *rules) {
			r.LeavesISR = func(*failover.Config, *failover.State) bool { return false }
		},
	}
}

func isrEmptied() Mistake {
	return Mistake{
		Words: metadata{
			ID: "isr-emptied", Title: "the program removes even the last member from the ISR",
			Topic: Members, Stage: "3-election", Seen: "apache/fluss pull 769",
			Does: "The program removes the last member of the ISR when it dies, even with ELR off, and so empties " +
				"the ISR.",
			Tempting: "Dead brokers leave the ISR; why should there be an exception?",
			LessonSays: `Without ELR Kafka "keeps the last replica": the ISR is the only record of which broker has every ` +
				`committed record and may lead again.`,
			Shows: "CRASH 5 and CRASH 6 with ELR off: a right program prints LEADER=- and ISR=6, and waits for 6. " +
				"This one prints ISR=-.",
			Hint:     "When every broker is down, how do you know which one to wait for?",
			Replaces: "LeavesISR",
		},
		Apply: func(r *rules) {
			r.LeavesISR = func(*failover.Config, *failover.State) bool { return true }
		},
	}
}

func hwNotOnShrink() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-not-on-shrink", Title: "the program does not move the HW when a member dies",
			Topic: Members, Stage: "2-members", Seen: "KAFKA-13091",
			Does: "The program leaves the high watermark where it was when a member leaves the ISR, until the next " +
				"fetch or PRODUCE.",
			Tempting: "No follower has fetched anything, so why should the HW move?",
			LessonSays: `"Removing a slow follower can therefore make it jump up: the slow one was holding it ` +
				`back." The requests that waited for it are answered then.`,
			Shows: "PRODUCE m1, CRASH 6: the leader is alone in the ISR, and a right program prints PRODUCE=m1 " +
				"ERROR=NONE in the CRASH. This one prints nothing.",
			Hint:     "A minimum changes when a value changes, or when the set does. Do you handle both?",
			Replaces: "Steps",
		},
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
		Words: metadata{
			ID: "rejoin-on-start", Title: "the program adds a broker to the ISR as soon as it is up",
			Topic: Members, Stage: "2-members",
			Does:     "The program puts a broker back into the ISR at START, even if its log is behind.",
			Tempting: "It left because it died; now it is back.",
			LessonSays: `"After a fetch, a follower that is not in the ISR joins it" when its LEO is at or above the HW. ` +
				`Being up does not mean being in sync.`,
			Shows: "CRASH 6, START 6, STATUS: a right program prints ISR=5, since 6 has not fetched yet. This one " +
				"prints ISR=5,6.",
			Hint:     "Records may have been committed while it was down. Does it have them?",
			Replaces: "Steps",
		},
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
		Words: metadata{
			ID: "rejoin-at-leader-leo", Title: "the program readmits a broker only at the leader's LEO",
			Topic: Members, Stage: "2-members", Seen: "KAFKA-4485",
			Does:     "The program keeps a broker out of the ISR until it asks for the very end of the leader's log.",
			Tempting: "In sync sounds like having everything.",
			LessonSays: `It joins when it is "at or above the current HW". On a busy partition a follower may never reach ` +
				`the end of the log.`,
			Shows: "Brokers 5 and 7 hold the HW at 1 and m2 waits for 7. Broker 6 asks for offset 1: a right " +
				"program prints ISR=5,6,7; this one prints ISR=5,7.",
			Hint:     "Which records are committed, and does the joining broker have them?",
			Replaces: "Joins",
		},
		Apply: func(r *rules) {
			r.Joins = func(s *failover.State, offset int) bool { return offset >= s.Brokers[s.Leader].LEO() }
		},
	}
}

func hwLostOnStart() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-lost-on-start", Title: "the program starts a broker with HW 0",
			Topic: Members, Stage: "2-members",
			Does:     "The program gives a broker that comes up a high watermark of 0 instead of the one on its disk.",
			Tempting: "It is a new process, and a leader will tell it soon.",
			LessonSays: `The HW "lives in memory, but it is written to a file", replication-offset-checkpoint, so ` +
				`that a broker that restarts can use it.`,
			Shows: "Broker 6 knows HW=1 from its third fetch, dies and starts: a right program prints " +
				"HW=1 for broker 6 at the next STATUS, this one HW=0.",
			Hint:     "Besides the log, what else survives on the disk?",
			Replaces: "HWOnStart",
		},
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
