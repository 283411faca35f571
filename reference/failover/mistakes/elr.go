package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// Words holds a mistake's texts for the student, and Apply changes the rule that Replaces names. In Shows, an
// example of the mistake, 5, 6 and 7 are brokers, and m1 and m2 are records. "-" means none. A Membership is
// one broker's part in a change of the ISR, whose size goes from Before to After. r.Steps.Elect lists the ways
// to find a leader.

// eligible returns the mistakes about which brokers are in the ELR. The ELR (eligible leader replicas)
// holds the brokers that have left the ISR but are still safe to elect.
func eligible() []Mistake {
	return []Mistake{
		elrNeverFilled(), elrAtAnyShrink(), elrSurvivesCrash(),
		elrNotCleared(), elrKeepsLeader(), restartStaysInISR(),
	}
}

func elrNeverFilled() Mistake {
	return Mistake{
		Words: metadata{
			ID: "elr-never-filled", Title: "the program never adds a broker to the ELR",
			Topic: ELR, Stage: "8-elr", Seen: "Kafka before KIP-966",
			Does:     "The program keeps the ELR empty: it never adds a broker that leaves the ISR.",
			Tempting: "In the ISR or out of it: a third state seems one too many.",
			LessonSays: `The ELR has replicas that are "not currently in the ISR but are still known to be safe": below ` +
				`MIN_ISR nothing is committed that they lack.`,
			Shows: "MIN_ISR 2, ELR on: CRASH 5, STATUS. A right program prints ISR=6 ELR=5; this one prints ISR=6 " +
				"ELR=-.",
			Hint:     "The HW does not move below MIN_ISR. What does that say about a broker that leaves then?",
			Replaces: "StaysEligible",
		},
		Apply: func(r *rules) {
			r.StaysEligible = func(*failover.Config, failover.Membership) bool { return false }
		},
	}
}

func elrAtAnyShrink() Mistake {
	return Mistake{
		Words: metadata{
			ID: "elr-at-any-shrink", Title: "the program adds to the ELR at every shrink of the ISR",
			Topic: ELR, Stage: "8-elr",
			Does: "The program adds every broker that leaves the ISR to the ELR, even while MIN_ISR members remain " +
				"and writes continue.",
			Tempting: "It was in sync a moment ago.",
			LessonSays: "That happens only below MIN_ISR (maybePopulateTargetElr). With enough members left the HW keeps " +
				"moving, and the broker that left misses what is committed next.",
			Shows: "Brokers 5, 6, 7, MIN_ISR 2: CRASH 5, STATUS. Two remain, and a right program prints ISR=6,7 ELR=-; " +
				"this one prints ELR=5.",
			Hint:     "What can be committed after it left?",
			Replaces: "StaysEligible",
		},
		Apply: func(r *rules) {
			correct := r.StaysEligible
			r.StaysEligible = func(c *failover.Config, m failover.Membership) bool {
				if m.After < m.Before {
					return (m.WasMember || m.WasEligible) && !m.IsMember && !m.Unclean
				}
				return correct(c, m)
			}
		},
	}
}

func elrSurvivesCrash() Mistake {
	return Mistake{
		Words: metadata{
			ID: "elr-survives-crash", Title: "the program keeps a crashed broker in the ELR at its start",
			Topic: ELR, Stage: "8-elr", Seen: "KIP-966, which describes the risk",
			Does: "The program keeps a broker in the ELR, or adds it, when it comes up after a crash or restarts " +
				"unnoticed.",
			Tempting: "It is in the list of those that are safe; nothing has removed it.",
			LessonSays: "An unclean shutdown removes a broker from the ISR and the ELR: it lost its page cache, and " +
				"possibly committed records with it.",
			Shows: "MIN_ISR 2, ELR on: RESTART 6 lost 0, STATUS. A right program prints ISR=5 ELR=-; this one prints " +
				"ELR=6.",
			Hint:     "What does a power cut do to records that were never flushed?",
			Replaces: "Unclean",
		},
		Apply: func(r *rules) {
			r.Unclean = func(bool) bool { return false } // whether a shutdown counts as unclean
		},
	}
}

func elrNotCleared() Mistake {
	return Mistake{
		Words: metadata{
			ID: "elr-not-cleared", Title: "the program keeps the ELR when the ISR is back at MIN_ISR",
			Topic: ELR, Stage: "8-elr",
			Does: "The program keeps the ELR when enough members are back in the ISR, and removes only the broker " +
				"that joins.",
			Tempting: "The eligible brokers have not changed, so there seems to be no reason to remove them.",
			LessonSays: "With MIN_ISR members the ELR is emptied: from then on the HW moves again without the brokers " +
				"outside the ISR.",
			Shows: "Brokers 5, 6, 7, MIN_ISR 2: RESTART 6, CRASH 5, FETCH 6. A right program prints ISR=6,7 ELR=-; this " +
				"one prints ELR=5.",
			Hint:     "What is committed next, and does the eligible broker get it?",
			Replaces: "StaysEligible",
		},
		Apply: func(r *rules) {
			correct := r.StaysEligible
			r.StaysEligible = func(c *failover.Config, m failover.Membership) bool {
				return correct(c, m) || m.After >= c.MinISR && m.WasEligible && !m.IsMember
			}
		},
	}
}

func elrKeepsLeader() Mistake {
	return Mistake{
		Words: metadata{
			ID: "elr-keeps-leader", Title: "the program keeps a leader from the ELR in the ELR",
			Topic: ELR, Stage: "8-elr",
			Does: "The program puts a broker that is elected from the ELR into the ISR, and keeps it in the ELR as " +
				"well.",
			Tempting:   "The election code is separate from the code that updates the lists.",
			LessonSays: "The ISR and the ELR are disjoint: the leader is in sync by definition, not merely safe to elect.",
			Shows: "MIN_ISR 2, ELR on: CRASH 5, STOP 6, START 6. Broker 6 leads from the ELR: a right program prints ISR=6 " +
				"ELR=5; this one prints ELR=5,6.",
			Hint:     "Can a broker be in sync and not in sync?",
			Replaces: "StaysEligibleAsLeader",
		},
		Apply: func(r *rules) {
			r.StaysEligibleAsLeader = func() bool { return true }
		},
	}
}

func restartStaysInISR() Mistake {
	return Mistake{
		Words: metadata{
			ID: "restart-stays-in-isr", Title: "the program keeps a restarted broker in the ISR with ELR on",
			Topic: ELR, Stage: "8-elr", Seen: "KIP-966, which describes the risk",
			Does:     "The program leaves a broker in the ISR at RESTART, with ELR on as with ELR off.",
			Tempting: "That is right with ELR off, and the broker is back already.",
			LessonSays: "With ELR an unclean shutdown removes a broker from both lists: it registers again, and may have " +
				"lost committed records.",
			Shows:    "ELR on: RESTART 6 lost 0, STATUS. A right program prints ISR=5; this one prints ISR=5,6.",
			Hint:     "The broker is back. Are its records?",
			Replaces: "LeavesOnRestart",
		},
		Apply: func(r *rules) {
			r.LeavesOnRestart = func(*failover.Config) bool { return false }
		},
	}
}

// lastLeader returns the mistakes about electing the last known leader.
func lastLeader() []Mistake {
	return []Mistake{lastLeaderNotElected(), lastLeaderThoughDead(), lastLeaderBeforeELR()}
}

func lastLeaderNotElected() Mistake {
	return Mistake{
		Words: metadata{
			ID: "last-leader-not-elected", Title: "the program elects nobody when ISR and ELR are both empty",
			Topic: ELR, Stage: "8-elr",
			Does:     "The program elects no leader when the ISR and the ELR are empty, not even the last known one.",
			Tempting: "No broker is known to be safe, so the partition waits.",
			LessonSays: "Then it would wait forever. The last known leader is elected again (KAFKA-15584), because it is " +
				"likely to have lost the least.",
			Shows: "MIN_ISR 2, ELR on: RESTART 6, CRASH 5, START 5. Both lists are empty, 5 was the last leader: a right " +
				"program prints LEADER=5 EPOCH=2; this one prints LEADER=-.",
			Hint:     "Both lists are empty. Which broker would you be waiting for?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			r.Steps.Elect = steplist.Without(r.Steps.Elect, failover.LastLeader)
		},
	}
}

func lastLeaderThoughDead() Mistake {
	return Mistake{
		Words: metadata{
			ID: "last-leader-though-dead", Title: "the program elects the last leader while it is down",
			Topic: ELR, Stage: "8-elr", Seen: "KAFKA-19522",
			Does: "The program elects the last known leader when ISR and ELR are empty, without asking whether it " +
				"is up.",
			Tempting: "It is the only one left on any list.",
			LessonSays: "It must be alive (canElectLastKnownLeader): a dead leader cannot serve requests, and every " +
				"producer would be sent to it.",
			Shows: "The last leader 6 came up, which took it off the ELR, and died again; START 5 empties the ELR: a " +
				"right program prints LEADER=- LAST=6; this one prints LEADER=6.",
			Hint:     "What is the first thing you check about every other candidate?",
			Replaces: "LastToLead",
		},
		Apply: func(r *rules) {
			r.LastToLead = func(s *failover.State) int { return s.Last } // the broker that led when the ISR became empty
		},
	}
}

func lastLeaderBeforeELR() Mistake {
	return Mistake{
		Words: metadata{
			ID: "last-leader-before-elr", Title: "the program prefers the last leader to members of the ELR",
			Topic: ELR, Stage: "8-elr",
			Does: "The program elects the last known leader as soon as it is up and the ISR is empty, even if the " +
				"ELR is not empty.",
			Tempting: "It led last, so it knows best.",
			LessonSays: "It is elected only when the ELR is empty. Eligible brokers are known to have every committed " +
				"record; the last leader may have crashed and lost some.",
			Shows: "MIN_ISR 2, ELR on: CRASH 5, CRASH 6, START 6. Broker 5 is eligible and down: a right program prints " +
				"LEADER=- ELR=5 LAST=6; this one prints LEADER=6.",
			Hint:     "Which broker is certain to have every acknowledged record?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			r.Steps.Elect = steplist.Without(r.Steps.Elect, failover.LastLeader)
			r.Steps.Elect = steplist.InsertBefore(r.Steps.Elect, failover.FromELR, failover.LastLeaderFirst)
		},
	}
}
