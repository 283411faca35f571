package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// shrink returns the mistakes about removing followers from the in-sync replicas (ISR). Under the correct rules, STATUS
// runs "the check", which removes every follower that is late: one that was last caught up more than LAG_MAX ms ago.
// Some of the entries are in shrink_lag.go.
func shrink() []Mistake {
	return []Mistake{
		shrinkAtLimit(),
		equalityToStay(),
		lagInRecords(),
		neverShrinks(),
		equalLEOExempt(),
		neverFetchedExempt(),
		neverFetchedOut(),
		checkOnEveryCommand(),
		leaderRemovable(),
		keepsMinISR(),
		expelsBelowHW(),
		lateByHalfMore(),
		checkAtFetchOnly(),
		lagInWholeSeconds(),
		lagInTimeAndRecords(),
		lagByRecordAge(),
		neverCaughtUpExempt(),
	}
}

func shrinkAtLimit() Mistake {
	return Mistake{
		ID: "shrink-at-limit", Title: "the program removes a follower at the limit",
		CommonName: "strict shrink",
		Topic:      ShrinkRule, Stage: "3-shrink", Lesson: true, Seen: 5,
		Does: "The program removes a follower whose lastCaughtUpTime is exactly LAG_MAX ms ago.",
		Tempting: `"Max 500" often reads as "500 is already too much", and > and >= differ in this one ` +
			`millisecond only.`,
		LessonSays: "A follower leaves only if its lag is greater than replica.lag.time.max.ms. At exactly that " +
			"lag, it stays.",
		Shows: "LAG_MAX 500. Broker 6 is caught up at t=100. At t=600 it is exactly 500 ms behind: a right " +
			"program prints ISR=5,6; this one prints ISR=5.",
		Hint:     "A follower that was last caught up exactly LAG_MAX ms ago stays. Do you remove it?",
		Replaces: "Leaves",
		Apply: func(r *isr.Rules) {
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return replica != isr.Leader && t-s.Replicas[replica].LastCaughtUpTime >= c.LagMax
			}
		},
	}
}

func equalityToStay() Mistake {
	return Mistake{
		ID: "equality-to-stay", Title: "the program decides by a follower's LEO whether it leaves",
		Topic: ShrinkRule, Stage: "3-shrink", Lesson: true,
		Does: "The program removes, at each check, a follower that lacks even one of the leader's records, " +
			"however recently it was caught up.",
		Tempting: "In sync sounds like having the same log, and while nothing is appended that is true.",
		LessonSays: "A follower stays as long as it was caught up recently. It need not have every record now: " +
			"under load, no follower does.",
		Shows: "Broker 6 has all 4 records at t=100, then one more is appended at t=110. At t=120 a right " +
			"program prints HW=4 ISR=5,6; this one prints HW=5 ISR=5.",
		Hint:     "Only lastCaughtUpTime and LAG_MAX decide who leaves. Does your STATUS compare LEOs?",
		Replaces: "Leaves",
		Apply: func(r *isr.Rules) {
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return s.Replicas[replica].LEO != s.LeaderLEO()
			}
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				late := r.Leaves
				r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
					return late(c, s, replica, t) || recordsBehind(s, replica) != 0
				}
			},
		},
		VariantDoes: []string{
			"The program removes not only the late followers at each check, but also every follower that " +
				"lacks even one of the leader's records, however recently it was caught up.",
		},
	}
}

func lagInRecords() Mistake {
	return Mistake{
		ID: "lag-in-records", Title: "the program counts lag in records",
		Topic: ShrinkRule, Stage: "3-shrink", Seen: 20,
		Does: "The program compares how many records a follower is behind with LAG_MAX, a number of milliseconds.",
		Tempting: "Lag as a count of records is easy to see, older Kafka had such a setting, and many articles " +
			"still explain it that way.",
		LessonSays: "Only the time since lastCaughtUpTime decides whether a follower leaves. A burst of records " +
			"removes no follower.",
		Shows: "LAG_MAX 500. 501 records are appended at t=0. At t=10 a right program prints HW=0 ISR=5,6; " +
			"this one finds 501 > 500 and prints HW=501 ISR=5.",
		Hint:     "LAG_MAX is a time. Does your STATUS compare it with offsets?",
		Replaces: "Leaves",
		Apply: func(r *isr.Rules) {
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return s.LeaderLEO()-s.Replicas[replica].LEO > c.LagMax
			}
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
					return replica != isr.Leader && recordsBehind(s, replica) >= c.LagMax
				}
			},
		},
		VariantDoes: []string{
			"The program compares how many records a follower is behind with LAG_MAX, a number of " +
				"milliseconds, and removes the follower even when the two are equal.",
		},
	}
}

func neverShrinks() Mistake {
	return Mistake{
		ID: "never-shrinks", Title: "the program never removes a follower",
		Topic: ShrinkRule, Stage: "3-shrink", Seen: 5,
		Does: "The program prints at STATUS, but never removes anybody from the ISR.",
		Tempting: "The periodic check has no command of its own, so it is easy to leave for later; the first " +
			"traces look right without it.",
		LessonSays: "Before it prints, STATUS removes each follower whose lastCaughtUpTime is more than " +
			"replica.lag.time.max.ms ago.",
		Shows: "LAG_MAX 500. 4 records at t=0 and broker 6 never fetches. At t=501 a right program prints " +
			"HW=4 ISR=5; this one prints HW=0 ISR=5,6.",
		Hint:     "Is the check missing from STATUS? If not, does it compare the wrong time, or remove followers from a copy of the ISR?",
		Replaces: "Leaves",
		Apply: func(r *isr.Rules) {
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return false
			}
		},
	}
}

func equalLEOExempt() Mistake {
	return Mistake{
		ID: "equal-leo-exempt", Title: "the program never removes a follower at the leader's LEO",
		Topic: ShrinkRule, Stage: "3-shrink", Seen: 3,
		Does: "The program never removes a follower that has everything the leader has, however long ago it " +
			"fetched.",
		Tempting: "You are right about Kafka: today's broker makes this exception, since such a follower misses " +
			"nothing.",
		LessonSays: "This exercise uses a simpler rule: a follower leaves if its lag is above " +
			"replica.lag.time.max.ms, even if its LEO equals the leader's.",
		Shows: "LAG_MAX 500. Broker 6 has all 4 records at t=100 and falls silent. At t=700 a right program " +
			"prints ISR=5, because 700 - 100 = 600; this one prints ISR=5,6.",
		Hint:     "Only lastCaughtUpTime and LAG_MAX decide who leaves. Do you make an exception for a follower that has every record?",
		Replaces: "Leaves", Wraps: true,
		Apply: func(r *isr.Rules) {
			leaves := r.Leaves
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return leaves(c, s, replica, t) && s.Replicas[replica].LEO != s.LeaderLEO()
			}
		},
	}
}

func neverFetchedExempt() Mistake {
	return Mistake{
		ID: "never-fetched-exempt", Title: "the program never removes a follower that has not fetched",
		Topic: ShrinkRule, Stage: "3-shrink",
		Does:     "The program keeps a follower in the ISR until its first fetch, however late it is.",
		Tempting: "Without a fetch there is nothing to measure, or no entry in the map, so the check skips it.",
		LessonSays: "Every follower starts in the ISR with lastCaughtUpTime 0. One that never fetches leaves by the " +
			"same rule as any other.",
		Shows: "LAG_MAX 500. Broker 6 has all 4 records at t=50, broker 7 never fetches. At t=501 a right " +
			"program prints HW=4 ISR=5,6; this one prints HW=0 ISR=5,6,7.",
		Hint:     "Before its first fetch, a follower's lastCaughtUpTime is 0. Does your STATUS skip such a follower?",
		Replaces: "Leaves", Wraps: true,
		Apply: func(r *isr.Rules) {
			leaves := r.Leaves
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return leaves(c, s, replica, t) && s.Replicas[replica].Fetched
			}
		},
	}
}

func neverFetchedOut() Mistake {
	return Mistake{
		ID: "never-fetched-out", Title: "the program removes a follower that has not fetched yet",
		Topic: ShrinkRule, Stage: "3-shrink", Seen: 11,
		Does: "The program removes, at the first check, every follower that has not fetched yet, even when " +
			"LAG_MAX has not passed.",
		Tempting: `A follower that never fetched has no records, and "never caught up" sounds infinitely late.`,
		LessonSays: "A follower leaves only if its lag is greater than the limit. lastCaughtUpTime starts at 0, so " +
			"it has LAG_MAX for its first fetch.",
		Shows: "LAG_MAX 500. 4 records at t=0 and no fetch so far. At t=100 a right program prints HW=0 " +
			"ISR=5,6; this one prints HW=4 ISR=5.",
		Hint:     "Before its first fetch, a follower's lastCaughtUpTime is 0. Do you always treat such a follower as late?",
		Replaces: "Leaves", Wraps: true,
		Apply: func(r *isr.Rules) {
			leaves := r.Leaves
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return replica != isr.Leader && !s.Replicas[replica].Fetched || leaves(c, s, replica, t)
			}
		},
	}
}

func checkOnEveryCommand() Mistake {
	return Mistake{
		ID: "check-on-every-command", Title: "the program removes late followers at any command",
		Topic: ShrinkRule, Stage: "3-shrink", Seen: 7,
		Does:     "The program also checks for late followers before each APPEND and FETCH.",
		Tempting: "Every command brings a new time, so checking each time looks careful.",
		LessonSays: "In this exercise, only STATUS removes followers. Between two checks, a late follower stays, " +
			"and may still catch up.",
		Shows: "LAG_MAX 500. Broker 6 fetches at t=100, and again at t=520 from offset 4, so its lastCaughtUpTime is 100. " +
			"The APPEND at t=510 must not remove it: at t=530, HW=4 ISR=5,6; this program prints HW=8 ISR=5.",
		Hint:     "Only STATUS removes followers. Do your APPEND and FETCH do it too?",
		Replaces: "Steps",
		Apply: func(r *isr.Rules) {
			r.Steps.Append = steplist.Prepend(r.Steps.Append, isr.ShrinkISR, isr.RaiseHW)
			r.Steps.Fetch = steplist.Prepend(r.Steps.Fetch, isr.ShrinkISR, isr.RaiseHW)
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				r.Steps.Append = steplist.Prepend(r.Steps.Append, isr.ShrinkISR)
				r.Steps.Fetch = steplist.Prepend(r.Steps.Fetch, isr.ShrinkISR)
			},
		},
	}
}

func leaderRemovable() Mistake {
	return Mistake{
		ID: "leader-removable", Title: "the program can remove the leader from the ISR",
		Topic: ShrinkRule, Stage: "3-shrink", Seen: 6,
		Does: "The program checks the leader like a follower. The leader never fetches from itself, so after " +
			"LAG_MAX the program removes it from its own ISR.",
		Tempting:   "One loop over all replicas is the shortest code, and the leader is a replica.",
		LessonSays: "The leader always stays in the ISR. Only followers can be late.",
		Shows: "LAG_MAX 500. Broker 6 is caught up at t=501. At t=502 a right program prints ISR=5,6; this " +
			"one prints ISR=6.",
		Hint:     "The leader never leaves. Does your STATUS check it like a follower?",
		Replaces: "Leaves", Wraps: true,
		Apply:    leaderCheckedToo,
		Variants: []func(*isr.Rules){leaderRemovedHWFrozen, leaderFetchesByAppend},
		VariantDoes: []string{
			"The program checks the leader like a follower. The leader never fetches from itself, so after " +
				"LAG_MAX the program removes it from its own ISR. Once nobody is left there, the high watermark " +
				"stands still.",
			"The program checks the leader like a follower, and renews the leader's time only at an APPEND. " +
				"LAG_MAX after the last one, it removes the leader from its own ISR until the next.",
		},
	}
}

// leaderRemovedHWFrozen lets the leader be removed from the ISR like a late follower, and freezes
// the HW while the ISR is empty.
func leaderRemovedHWFrozen(r *isr.Rules) {
	leaderCheckedToo(r)
	highWatermark := r.HighWatermark
	r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
		if s.ISRSize() == 0 {
			return s.HW
		}
		return highWatermark(c, s, t)
	}
}

// leaderFetchesByAppend is like leaderRemovedHWFrozen, but each APPEND makes the leader caught up
// and puts it back into the ISR.
func leaderFetchesByAppend(r *isr.Rules) {
	leaderRemovedHWFrozen(r)
	r.Steps.Append = steplist.InsertAfter(r.Steps.Append, isr.GrowLog, isr.MarkLeaderCaughtUp)
}

// leaderCheckedToo makes STATUS remove the leader from the ISR if it is late, like a follower. The wrapped Rules.Leaves
// never removes the replica at the index isr.Leader. To get its answer for the leader, leaderCheckedToo temporarily
// appends a copy of the leader to the replicas, and asks about the copy.
func leaderCheckedToo(r *isr.Rules) {
	leaves := r.Leaves
	r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
		if replica != isr.Leader {
			return leaves(c, s, replica, t)
		}
		leader, copyIndex := s.Replicas[isr.Leader], len(s.Replicas)
		s.Replicas = append(s.Replicas, leader)
		// The copy of the leader in s.Replicas counts toward the ISR size, so the original must not count as well.
		s.Replicas[isr.Leader].InISR = false
		late := leaves(c, s, copyIndex, t)
		s.Replicas[isr.Leader], s.Replicas = leader, s.Replicas[:copyIndex]
		return late
	}
}

func keepsMinISR() Mistake {
	return Mistake{
		ID: "keeps-min-isr", Title: "the program never shrinks the ISR below MIN_ISR",
		Topic: ShrinkRule, Stage: "7-min-isr", Seen: 1,
		Does:     "The program stops removing followers once the ISR is down to min.insync.replicas.",
		Tempting: `"The smallest ISR size" sounds like a floor that the leader must defend.`,
		LessonSays: "min.insync.replicas only decides whether writes are accepted. A late follower leaves even if " +
			"the ISR then becomes too small.",
		Shows: "LAG_MAX 500, MIN_ISR 2. 4 records at t=0, no fetch. At t=501 a right program prints ISR=5 " +
			"WRITES=NOT_ENOUGH_REPLICAS; this one prints ISR=5,6 WRITES=OK.",
		Hint:     "A late follower leaves even if the ISR becomes too small. Does your check look at MIN_ISR?",
		Replaces: "Leaves", Wraps: true,
		Apply: func(r *isr.Rules) {
			leaves := r.Leaves
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return leaves(c, s, replica, t) && s.ISRSize() > c.MinISR
			}
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) { // removes either all late followers or none
				leaves := r.Leaves
				r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
					staying := 0
					for i := range s.Replicas {
						if s.Replicas[i].InISR && !leaves(c, s, i, t) {
							staying++
						}
					}
					return leaves(c, s, replica, t) && staying >= c.MinISR
				}
			},
		},
	}
}

func expelsBelowHW() Mistake {
	return Mistake{
		ID: "expels-below-hw", Title: "the program removes a member that is below the HW",
		Topic: ShrinkRule, Stage: "6-high-watermark", Seen: 2,
		Does: "The program also removes a member whose LEO is below the high watermark, though that member is " +
			"not late.",
		Tempting: "The HW covers records that this member no longer has, so it seems wrong to keep it.",
		LessonSays: "A follower leaves only because of the time since its lastCaughtUpTime. It must reach the HW to " +
			"join, but not to stay.",
		Shows: "LAG_MAX 500. Broker 6 is caught up with 4 records at t=10, then asks for offset 2 at t=20. " +
			"At t=30 a right program prints ISR=5,6; this one prints ISR=5.",
		Hint:     "The HW decides who rejoins, not who leaves. Does your check look at it?",
		Replaces: "Leaves", Wraps: true,
		Apply: func(r *isr.Rules) {
			leaves := r.Leaves
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return leaves(c, s, replica, t) || s.Replicas[replica].LEO < s.HW
			}
		},
	}
}

func lateByHalfMore() Mistake {
	return Mistake{
		ID: "late-by-half-more", Title: "the program gives followers 1.5 times LAG_MAX",
		Topic: ShrinkRule, Stage: "3-shrink",
		Does: "The program removes a follower only when it is more than one and a half times LAG_MAX behind.",
		Tempting: "Kafka runs its check every half LAG_MAX, so a follower may really survive that long there. " +
			"It is tempting to build the delay into the rule.",
		LessonSays: "The limit is replica.lag.time.max.ms itself. A follower whose lag is above it leaves at the " +
			"next STATUS.",
		Shows: "LAG_MAX 500. 4 records at t=0, no fetch. At t=750 a right program prints HW=4 ISR=5, because " +
			"750 > 500; this one waits beyond 750 and prints HW=0 ISR=5,6.",
		Hint:     "Compare with LAG_MAX exactly as the header gives it.",
		Replaces: "Leaves",
		Apply: func(r *isr.Rules) {
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				// This tests age > 1.5 * LAG_MAX, in a form that cannot overflow for large values.
				age := t - s.Replicas[replica].LastCaughtUpTime
				return replica != isr.Leader && age-c.LagMax > c.LagMax/2
			}
		},
	}
}
