package mistakes

import "isrgrade/reference/isr"

// This file holds the mistakes that add a special case to the high watermark (HW) or print a different value.

func hwOffByOne() Mistake {
	return Mistake{
		ID: "hw-off-by-one", Title: "the program prints the last committed offset as the HW",
		Topic: HighWatermarkRule, Stage: "2-fetch", Seen: 5,
		Does: "The program prints the offset of the last committed record: one less than the high " +
			"watermark.",
		Tempting: "Record 3 is the last one that is safe, so 3 is a natural thing to print.",
		LessonSays: "Like the LEO, the HW is one more than the offset of a record. If all members of the ISR have " +
			"records 0 to 3, it is 4.",
		Shows: "Brokers 5 and 6 both hold records 0 to 3. At t=20 a right program prints HW=4; this one " +
			"prints HW=3.",
		Hint:     "When records 0 to 3 are committed, the HW is 4. Do you subtract 1?",
		Replaces: "ReportedHW",
		Apply: func(r *isr.Rules) {
			r.ReportedHW = func(hw int64) int64 {
				return hw - 1
			}
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				r.ReportedHW = func(hw int64) int64 { return max(hw-1, 0) }
			},
		},
	}
}

func hwSkipsNeverFetched() Mistake {
	return Mistake{
		ID: "hw-skips-unseen", Title: "the program lets the HW pass followers that never fetched",
		Topic: HighWatermarkRule, Stage: "2-fetch", Seen: 4,
		Does: "The program leaves followers that have not fetched yet out of the minimum, so its high watermark " +
			"runs ahead of them.",
		Tempting:   "Nothing is known about them, or the map has no entry, and the loop goes over what it knows.",
		LessonSays: "All replicas start in the ISR with LEO 0, and hold the HW at 0 until they fetch or leave.",
		Shows: "4 records at t=0. Broker 6 asks for offset 3 at t=10, broker 7 has not fetched yet. At t=20 a " +
			"right program prints HW=0 ISR=5,6,7; this one, which saw nobody to wait for at t=0, prints " +
			"HW=4 ISR=5,6,7.",
		Hint:     "Before its first fetch, a follower is in the ISR with LEO 0. Does your minimum skip it?",
		Replaces: "HighWatermark", Wraps: true,
		Apply: func(r *isr.Rules) {
			highWatermark := r.HighWatermark
			r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
				leos := make([]int64, 0, usualReplicas)
				for i := range s.Replicas {
					leos = append(leos, s.Replicas[i].LEO)
					if !s.Replicas[i].Fetched {
						s.Replicas[i].LEO = s.LeaderLEO() // so that this follower cannot lower the minimum
					}
				}
				candidate := highWatermark(c, s, t)
				for i, leo := range leos {
					s.Replicas[i].LEO = leo
				}
				return candidate
			}
		},
	}
}

func hwFrozenBelowMinISR() Mistake {
	return Mistake{
		ID: "hw-frozen-below-min-isr", Title: "the program stops the HW while the ISR is too small",
		Topic: HighWatermarkRule, Stage: "7-min-isr", Seen: 5,
		Does: "The program does not move the high watermark while the ISR is smaller than min.insync.replicas.",
		Tempting: "You are right about Kafka: today's broker does hold it back then, so that nothing counts as " +
			"committed on too few copies.",
		LessonSays: "This exercise uses a simpler rule: the HW follows the smallest LEO in the ISR, however small " +
			"the ISR is. min.insync.replicas decides only about WRITES.",
		Shows: "LAG_MAX 500, MIN_ISR 2. 4 records at t=0, no fetch. At t=550 a right program prints HW=4 " +
			"ISR=5; this one prints HW=0 ISR=5.",
		Hint:     "MIN_ISR decides only whether writes are accepted. Does your HW depend on it?",
		Replaces: "HighWatermark", Wraps: true,
		Apply: func(r *isr.Rules) {
			highWatermark := r.HighWatermark
			r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
				if s.ISRSize() < c.MinISR {
					return s.HW
				}
				return highWatermark(c, s, t)
			}
		},
	}
}

func hwWaitsForJoiners() Mistake {
	return Mistake{
		ID: "hw-waits-for-joiners", Title: "the program makes the HW wait for followers about to rejoin",
		Topic: HighWatermarkRule, Stage: "6-high-watermark",
		Does: "The program also holds the high watermark back for followers outside the ISR that are about to " +
			"join: those recently caught up or level with the leader.",
		Tempting: "You are right about Kafka: today's broker does this, so that such followers can reach the HW before it moves " +
			"again.",
		LessonSays: "This exercise uses a simpler rule: the HW follows the smallest LEO in the ISR. A follower that " +
			"has not joined yet does not count.",
		Shows: "LAG_MAX 500. Broker 6 is out at LEO 4, though caught up as of 560; the leader alone appends " +
			"up to 12 at t=590. At t=600 a right program prints HW=12 ISR=5; this one prints HW=8 ISR=5.",
		Hint:     "Does your minimum include a follower outside the ISR that is not late?",
		Replaces: "HighWatermark",
		Apply: func(r *isr.Rules) {
			r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
				return smallestLEO(s, func(r *isr.Replica) bool {
					aboutToJoin := r.LEO == s.LeaderLEO() || t-r.LastCaughtUpTime <= c.LagMax
					return r.InISR || aboutToJoin
				})
			}
		},
	}
}
