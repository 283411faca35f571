package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// This file defines the mistakes about the eligible leader replicas (ELR) and the last known leader, which matter only
// in traces with "ELR on".
//
// The rule StaysEligible is called for each broker when a broker joins or leaves the ISR. Its argument m describes that
// broker, and m.Before and m.After are the sizes of the ISR before and after the change.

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
		ID: "elr-never-filled", Title: "the program never adds a broker to the ELR",
		Topic: ELR, Stage: "8-elr", Seen: "Kafka before KIP-966",
		Does:     "The program keeps the ELR empty: it never adds a broker that leaves the ISR.",
		Tempting: "In the ISR or out of it: a third state seems one too many.",
		LessonSays: "With ELR on, a broker that goes down enters the ELR if it leaves the ISR with fewer than MIN_ISR " +
			"members. The HW then stands still, so it misses no committed record.",
		Shows: "MIN_ISR 2, ELR on: CRASH 5, STATUS. A right program prints ISR=6 ELR=5; this one prints ISR=6 " +
			"ELR=-.",
		Hint: "A member that goes down enters the ELR if fewer than MIN_ISR members remain in the ISR. Does your " +
			"ELR always stay empty?",
		Replaces: "StaysEligible",
		Apply: func(r *rules) {
			r.StaysEligible = func(*failover.Config, failover.Membership) bool { return false }
		},
	}
}

func elrAtAnyShrink() Mistake {
	return Mistake{
		ID: "elr-at-any-shrink", Title: "the program adds a broker to the ELR although MIN_ISR members remain",
		Topic: ELR, Stage: "8-elr",
		Does: "The program adds every broker that leaves the ISR to the ELR, even while MIN_ISR members remain " +
			"and writes continue.",
		Tempting: "It was in sync a moment ago.",
		LessonSays: "A broker enters the ELR only if fewer than MIN_ISR members remain in the ISR. With enough " +
			"members the HW still rises, and the broker misses committed records.",
		Shows: "Brokers 5, 6, 7, MIN_ISR 2: CRASH 5, STATUS. Two remain, and a right program prints ISR=6,7 ELR=-; " +
			"this one prints ELR=5.",
		Hint: "A broker enters the ELR only if fewer than MIN_ISR members remain in the ISR. Do you add every " +
			"broker that leaves the ISR?",
		Replaces: "StaysEligible",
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
		ID: "elr-survives-crash", Title: "the program has a broker in the ELR after it comes back from a crash",
		Topic: ELR, Stage: "8-elr", Seen: "KIP-966, which describes the risk",
		Does: "The program keeps a broker in the ELR when it starts after a CRASH. At RESTART it keeps the " +
			"broker in the ELR, or adds it.",
		Tempting: "It is in the list of those that are safe; nothing has removed it.",
		LessonSays: "After a RESTART, or a START that follows a CRASH, a broker is not in the ELR: it may have lost " +
			"committed records. After a STOP it stays.",
		Shows: "MIN_ISR 2, ELR on: RESTART 6 lost 0, STATUS. A right program prints ISR=5 ELR=-; this one prints " +
			"ELR=6.",
		Hint: "A broker is not in the ELR after a RESTART, or after a CRASH and a START. Do you treat these " +
			"like a STOP and a START?",
		Replaces: "Unclean",
		Apply: func(r *rules) {
			// The rule Unclean decides whether a broker's shutdown counts as unclean, which costs it its place in the
			// ELR.
			r.Unclean = func(bool) bool { return false }
		},
	}
}

func elrNotCleared() Mistake {
	return Mistake{
		ID: "elr-not-cleared", Title: "the program keeps the ELR when the ISR is back at MIN_ISR",
		Topic: ELR, Stage: "8-elr",
		Does: "The program keeps the ELR when enough members are back in the ISR, and removes only the broker " +
			"that joins.",
		Tempting: "The eligible brokers have not changed, so there seems to be no reason to remove them.",
		LessonSays: "When the ISR has at least MIN_ISR members again, the ELR is emptied. The HW can then rise " +
			"without the brokers outside the ISR.",
		Shows: "Brokers 5, 6, 7, MIN_ISR 2: RESTART 6, CRASH 5, FETCH 6. A right program prints ISR=6,7 ELR=-; this " +
			"one prints ELR=5.",
		Hint: "When the ISR has at least MIN_ISR members, the ELR is emptied. After a join, do you remove only " +
			"the broker that joined?",
		Replaces: "StaysEligible",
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
		ID: "elr-keeps-leader", Title: "the program keeps a broker in the ELR after it is elected",
		Topic: ELR, Stage: "8-elr",
		Does: "The program puts a broker that is elected from the ELR into the ISR, and keeps it in the ELR as " +
			"well.",
		Tempting: "The election code is separate from the code that updates the lists.",
		LessonSays: "A broker that is elected from the ELR becomes the only member of the ISR, and leaves the ELR. No " +
			"broker is in both lists.",
		Shows: "MIN_ISR 2, ELR on: CRASH 5, STOP 6, START 6. Broker 6 leads from the ELR: a right program prints ISR=6 " +
			"ELR=5; this one prints ELR=5,6.",
		Hint:     "A broker that is elected from the ELR leaves the ELR. Does your election keep it in that list?",
		Replaces: "StaysEligibleAsLeader",
		Apply: func(r *rules) {
			r.StaysEligibleAsLeader = func() bool { return true }
		},
	}
}

func restartStaysInISR() Mistake {
	return Mistake{
		ID: "restart-stays-in-isr", Title: "the program keeps a restarted broker in the ISR with ELR on",
		Topic: ELR, Stage: "8-elr", Seen: "KIP-966, which describes the risk",
		Does:     "The program leaves a broker in the ISR at RESTART, with ELR on as with ELR off.",
		Tempting: "That is right with ELR off, and the broker is back already.",
		LessonSays: "With ELR on, the controller notices a RESTART. The broker leaves the ISR without entering the " +
			"ELR, because it may have lost committed records.",
		Shows:    "ELR on: RESTART 6 lost 0, STATUS. A right program prints ISR=5; this one prints ISR=5,6.",
		Hint:     "With ELR on, a member leaves the ISR at RESTART. Does your RESTART keep it in the ISR even then?",
		Replaces: "LeavesOnRestart",
		Apply: func(r *rules) {
			r.LeavesOnRestart = func(*failover.Config) bool { return false }
		},
	}
}

// lastLeader returns the mistakes about electing the last known leader, which is the broker that led when the ISR
// became empty.
func lastLeader() []Mistake {
	return []Mistake{lastLeaderNotElected(), lastLeaderThoughDead(), lastLeaderBeforeELR()}
}

func lastLeaderNotElected() Mistake {
	return Mistake{
		ID: "last-leader-not-elected", Title: "the program elects nobody when ISR and ELR are both empty",
		Topic: ELR, Stage: "8-elr",
		Does:     "The program elects no leader when the ISR and the ELR are empty, not even the last known one.",
		Tempting: "No broker is known to be safe, so the partition waits.",
		LessonSays: "With ISR and ELR both empty, the last known leader (LAST) leads if it is up. It becomes the only " +
			"member of the ISR.",
		Shows: "MIN_ISR 2, ELR on: RESTART 6, CRASH 5, START 5. Both lists are empty, 5 was the last leader: a right " +
			"program prints LEADER=5 EPOCH=2; this one prints LEADER=-.",
		Hint: "With ISR and ELR both empty, the last known leader (LAST) leads if it is up. Is this case missing " +
			"from your election?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Elect = steplist.Without(r.Steps.Elect, failover.LastLeader)
		},
	}
}

func lastLeaderThoughDead() Mistake {
	return Mistake{
		ID: "last-leader-though-dead", Title: "the program elects the last known leader while it is down",
		Topic: ELR, Stage: "8-elr", Seen: "KAFKA-19522",
		Does:     "The program elects the last known leader when ISR and ELR are empty, even if it is down.",
		Tempting: "It is the only one left on any list.",
		LessonSays: "The last known leader (LAST) leads only if it is up. While it is down and both lists are empty, " +
			"the election finds no leader.",
		Shows: "The last leader 6 came up, which took it off the ELR, and died again; START 5 empties the ELR: a " +
			"right program prints LEADER=- LAST=6; this one prints LEADER=6.",
		Hint:     "The last known leader (LAST) leads only if it is up. Do you elect it even when it is down?",
		Replaces: "LastToLead",
		Apply: func(r *rules) {
			// s.Last is the broker that led when the ISR became empty. The correct rule also checks that it is up.
			r.LastToLead = func(s *failover.State) int { return s.Last }
		},
	}
}

func lastLeaderBeforeELR() Mistake {
	return Mistake{
		ID: "last-leader-before-elr", Title: "the program elects the last known leader while the ELR is not empty",
		Topic: ELR, Stage: "8-elr",
		Does: "The program elects the last known leader as soon as it is up and the ISR is empty, even if the " +
			"ELR is not empty.",
		Tempting: "It led last, so it knows best.",
		LessonSays: "The last known leader (LAST) is elected only if ISR and ELR are both empty. Brokers in the ELR " +
			"have every committed record; LAST may have lost some in a crash.",
		Shows: "MIN_ISR 2, ELR on: CRASH 5, CRASH 6, START 6. Broker 5 is eligible and down: a right program prints " +
			"LEADER=- ELR=5 LAST=6; this one prints LEADER=6.",
		Hint:     "The last known leader (LAST) leads only if ISR and ELR are both empty. Do you check only the ISR?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Elect = steplist.Without(r.Steps.Elect, failover.LastLeader)
			r.Steps.Elect = steplist.InsertBefore(r.Steps.Elect, failover.FromELR, failover.LastLeaderFirst)
		},
	}
}
