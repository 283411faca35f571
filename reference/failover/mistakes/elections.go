package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// This file defines the mistakes in choosing a new leader. The right choice is the first broker of the REPLICAS header
// line that is up and in the ISR. r.Steps.Elect lists where an election looks for a candidate, and r.Steps.Up lists the
// actions of START.

// candidates returns the mistakes about which broker is elected.
func candidates() []Mistake {
	return []Mistake{
		anyLiveLeader(), uncleanByItself(), longestLogInISR(),
		longestLogOfAll(), lowestIDLeader(), firstTakesBack(),
	}
}

func anyLiveLeader() Mistake {
	return Mistake{
		ID: "any-live-leader", Title: "the program elects the first broker that is up, in the ISR or not",
		Topic: Elections, Stage: "3-election",
		Does:     "The program elects the first broker of REPLICAS that is up, even if that broker is not in the ISR.",
		Tempting: "The list has an order of preference, and the broker is up.",
		LessonSays: "The first of REPLICAS that is up and in the ISR leads. A broker outside the ISR may not have all " +
			"acknowledged records.",
		Shows: "Broker 5 dies and starts, then its successor 6 dies: broker 5 is up, 6 is the ISR. A right " +
			"program prints LEADER=- and ISR=6; this one prints LEADER=5.",
		Hint:     "The new leader must be up and in the ISR. Does your election check only that it is up?",
		Replaces: "MemberToLead",
		Apply: func(r *rules) {
			r.MemberToLead = func(_ *failover.Config, s *failover.State) int { return s.First((*failover.Broker).IsUp) }
		},
	}
}

func uncleanByItself() Mistake {
	return Mistake{
		ID: "unclean-by-itself", Title: "the program elects a broker outside the ISR without ELECT unclean",
		Topic: Elections, Stage: "3-election", Seen: "Kafka's default before 0.11 (KIP-106)",
		Does: "The program elects the first broker that is up when no member of the ISR is up, without an ELECT " +
			"unclean.",
		Tempting: "A partition without a leader is useless.",
		LessonSays: "With ELR off, nobody leads while no member of the ISR is up. Only ELECT unclean may choose " +
			"another broker, because records can be lost.",
		Shows: "Broker 5 dies and starts, then its successor 6 dies: a right program prints LEADER=- EPOCH=2. " +
			"This one prints LEADER=5, and what only 6 had is lost.",
		Hint: "With ELR off, nobody leads if no member of the ISR is up. Does your election then take any " +
			"broker that is up?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Elect = append(steplist.Without(r.Steps.Elect, failover.AnyAlive), failover.AnyAlive)
		},
	}
}

func longestLogInISR() Mistake {
	return Mistake{
		ID: "longest-log-in-isr", Title: "the program elects the member of the ISR with the longest log",
		Topic: Elections, Stage: "3-election",
		Does:       "The program elects the broker with the longest log among the members of the ISR that are up.",
		Tempting:   "The longest log loses the least, and Raft also compares logs in an election.",
		LessonSays: "The first of REPLICAS that is up and in the ISR leads. The length of its log does not matter.",
		Shows: "Brokers 7, 6, 5: PRODUCE m1, FETCH 5, CRASH 7. A right program prints LEADER=6; this one " +
			"prints LEADER=5, whose log has m1.",
		Hint: "The first of REPLICAS that is up and in the ISR leads. Does your election compare the lengths of " +
			"the logs?",
		Replaces: "MemberToLead",
		Apply: func(r *rules) {
			r.MemberToLead = func(_ *failover.Config, s *failover.State) int {
				return longestLog(s, (*failover.Broker).IsLiveMember)
			}
		},
	}
}

func longestLogOfAll() Mistake {
	return Mistake{
		ID: "longest-log-of-all", Title: "the program elects the broker with the longest log, in the ISR or not",
		Topic: Elections, Stage: "3-election",
		Does:     "The program elects the broker with the longest log among all brokers that are up, in the ISR or not.",
		Tempting: "The broker with the most records seems the most up to date.",
		LessonSays: "The first of REPLICAS that is up and in the ISR leads. A longer log outside the ISR may still " +
			"miss a committed record.",
		Shows: "Broker 5 dies and starts, then its successor 6 dies: a right program prints LEADER=- and " +
			"waits. This one prints LEADER=5.",
		Hint: "The first of REPLICAS that is up and in the ISR leads. Do you choose by the length of the log, " +
			"and forget the ISR?",
		Replaces: "MemberToLead",
		Apply: func(r *rules) {
			r.MemberToLead = func(_ *failover.Config, s *failover.State) int {
				return longestLog(s, (*failover.Broker).IsUp)
			}
		},
	}
}

// longestLog returns the index of the broker with the longest log among those for which isCandidate is true. If several
// tie, it returns the one that comes first in REPLICAS.
func longestLog(s *failover.State, isCandidate func(*failover.Broker) bool) int {
	return bestBroker(s, isCandidate, func(a, b int) bool { return s.Brokers[a].LEO() > s.Brokers[b].LEO() })
}

// bestBroker returns the index of the best broker among those for which isCandidate is true, or [failover.Nobody] if
// there is none. The function better reports whether broker a is a better choice than broker b, which comes earlier in
// REPLICAS.
func bestBroker(s *failover.State, isCandidate func(*failover.Broker) bool, better func(a, b int) bool) int {
	best := failover.Nobody
	for i := range s.Brokers {
		if isCandidate(&s.Brokers[i]) && (best == failover.Nobody || better(i, best)) {
			best = i
		}
	}
	return best
}

func lowestIDLeader() Mistake {
	return Mistake{
		ID: "lowest-id-leader", Title: "the program elects the member of the ISR with the lowest id",
		Topic: Elections, Stage: "3-election",
		Does:       "The program elects the broker with the lowest id among the members of the ISR that are up.",
		Tempting:   "With REPLICAS 5 6 7 the two orders are the same, and most examples look like that.",
		LessonSays: "The first of REPLICAS that is up and in the ISR leads. The order of that line decides, not the ids.",
		Shows:      "REPLICAS 7 6 5, CRASH 7: a right program prints LEADER=6; this one prints LEADER=5.",
		Hint:       "The election follows the order of REPLICAS. Do you sort the ids, or take the smallest one?",
		Replaces:   "MemberToLead",
		Apply: func(r *rules) {
			r.MemberToLead = func(c *failover.Config, s *failover.State) int {
				return bestBroker(s, (*failover.Broker).IsLiveMember, func(a, b int) bool { return c.Replicas[a] < c.Replicas[b] })
			}
		},
	}
}

func firstTakesBack() Mistake {
	return Mistake{
		ID: "first-takes-back", Title: "the program makes the first of REPLICAS the leader when it starts",
		Topic: Elections, Stage: "3-election",
		Does: "The program makes the first broker of REPLICAS the leader again at its START, even if there is a " +
			"leader.",
		Tempting: `"The first broker in the replica list is the preferred leader." So it should lead.`,
		LessonSays: "A START never replaces a leader that is up. Only ELECT preferred does that, and only with a " +
			"member of the ISR.",
		Shows: "CRASH 5, START 5, STATUS: a right program prints LEADER=6 EPOCH=1; this one prints LEADER=5 " +
			"EPOCH=2.",
		Hint: "At START there is an election only if nobody leads. Does your START change the leader while " +
			"another broker leads?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Up = steplist.InsertAfter(r.Steps.Up, failover.ElectIfVacant, failover.ReinstatePreferred)
		},
		Variants: []func(*rules){func(r *rules) {
			r.Steps.Up = steplist.InsertAfter(r.Steps.Up, failover.ElectIfVacant, failover.ReinstateKeepingISR)
		}},
	}
}
