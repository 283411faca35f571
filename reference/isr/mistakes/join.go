package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// join returns the mistakes about rejoining the in-sync replicas (ISR). Under the correct rules, a follower rejoins at
// its own fetch, as soon as its log end offset (LEO) reaches the high watermark (HW). "The check" is the step of STATUS
// that removes late followers.
func join() []Mistake {
	return []Mistake{
		earlyRejoin(),
		rejoinAtLeaderLEO(),
		rejoinAboveHW(),
		neverRejoins(),
		rejoinInCheck(),
		rejoinOnlyIfRecent(),
		rejoinResetsClock(),
		rejoinByOldLEO(),
		rejoinReadmitsAll(),
	}
}

func earlyRejoin() Mistake {
	return Mistake{
		ID: "early-rejoin", Title: "the program lets a follower rejoin below the HW",
		CommonName: "early rejoin",
		Topic:      JoinRule, Stage: "5-rejoin", Lesson: true, Seen: 14,
		Does:     "The program brings a follower back into the ISR although its LEO is below the high watermark.",
		Tempting: "It is back and asking for records: why keep it waiting outside?",
		LessonSays: "A follower rejoins only if its LEO has reached the HW, because every member of the ISR must " +
			"have all records below the HW.",
		Shows: "LAG_MAX 500. Broker 6 is out since t=550 and asks for offset 0 at t=560. After an APPEND " +
			"at t=570 the HW is 8, so its fetch from offset 4 is still too low: at t=590, ISR=5; this " +
			"program prints ISR=5,6.",
		Hint:     "A follower rejoins only if its LEO has reached the HW. Is that test missing, or weaker?",
		Replaces: "Joins",
		Apply: func(r *isr.Rules) {
			r.Joins = func(c *isr.Config, s *isr.State, follower int, t int64) bool {
				return true
			}
		},
	}
}

func rejoinAtLeaderLEO() Mistake {
	return Mistake{
		ID: "rejoin-at-leader-leo", Title: "the program lets a follower rejoin only at the leader's LEO",
		Topic: JoinRule, Stage: "5-rejoin", Seen: 12,
		Does: "The program keeps a follower out of the ISR until it reaches the leader's LEO, even when it has " +
			"reached the high watermark.",
		Tempting: "Back in sync sounds like back at the end of the log, and it is the safest test one can think " +
			"of.",
		LessonSays: "A follower rejoins when its LEO has reached the HW. Under load, it might never reach the " +
			"leader's LEO.",
		Shows: "LAG_MAX 500. Brokers 5 and 7 are at HW=4, 6 is out since t=600 and the leader has 8. Broker " +
			"6 asks for offset 4 at t=630. At t=640 a right program prints ISR=5,6,7; this one prints " +
			"ISR=5,7.",
		Hint:     "The HW is enough to rejoin. Do you compare with the leader's LEO?",
		Replaces: "Joins",
		Apply: func(r *isr.Rules) {
			r.Joins = func(c *isr.Config, s *isr.State, follower int, t int64) bool {
				return s.Replicas[follower].LEO >= s.LeaderLEO()
			}
		},
	}
}

func rejoinAboveHW() Mistake {
	return Mistake{
		ID: "rejoin-above-hw", Title: "the program keeps out a follower that is exactly at the HW",
		Topic: JoinRule, Stage: "5-rejoin",
		Does:       "The program keeps out a follower whose LEO equals the high watermark, and lets it rejoin only when it is above.",
		Tempting:   "Below the HW is clearly out and above it is clearly in, so it is easy to type > for >=.",
		LessonSays: "A LEO that equals the HW is enough: if the HW is 4, a follower that fetches offset 4 rejoins.",
		Shows: "LAG_MAX 500. Broker 6 is out since t=550, HW=4. It asks for offset 4 at t=600. At t=601 a " +
			"right program prints ISR=5,6; this one prints ISR=5.",
		Hint:     "An offset equal to the HW is enough. Does your comparison require a greater one?",
		Replaces: "Joins",
		Apply: func(r *isr.Rules) {
			r.Joins = func(c *isr.Config, s *isr.State, follower int, t int64) bool {
				return s.Replicas[follower].LEO > s.HW
			}
		},
	}
}

func neverRejoins() Mistake {
	return Mistake{
		ID: "never-rejoins", Title: "the program never lets a follower rejoin",
		Topic: JoinRule, Stage: "5-rejoin", Seen: 5,
		Does: "The program never brings back a follower that left the ISR.",
		Tempting: "Shrinking is the exciting half. The way back is two lines further down in the lesson and is " +
			"easily missed.",
		LessonSays: "A follower outside the ISR rejoins when it fetches an offset at or above the HW.",
		Shows: "LAG_MAX 500. Broker 6 is out since t=501 and asks for offset 10, the end of the log, at " +
			"t=510. At t=520 a right program prints ISR=5,6; this one prints ISR=5.",
		Hint:     "Is the test for rejoining missing from FETCH, or always false? Do you add the follower to a copy of the ISR?",
		Replaces: "Joins",
		Apply: func(r *isr.Rules) {
			r.Joins = func(c *isr.Config, s *isr.State, follower int, t int64) bool {
				return false
			}
		},
	}
}

func rejoinInCheck() Mistake {
	return Mistake{
		ID: "rejoin-in-check", Title: "the program lets followers rejoin at STATUS, not at FETCH",
		Topic: JoinRule, Stage: "5-rejoin", Seen: 9,
		Does: "The program lets followers rejoin at STATUS instead of at FETCH. Its check first adds all that " +
			"have reached the high watermark, then removes the late ones.",
		Tempting: "Shrinking lives in the check, so expanding seems to belong beside it: one place for all " +
			"changes of the ISR.",
		LessonSays: "A follower rejoins at its fetch. From then on the HW waits for it, even before the next " +
			"STATUS.",
		Shows: "LAG_MAX 500. Broker 6 is out since t=550 and asks for offset 4 (HW=4) at t=600; 4 more " +
			"records at t=610. At t=620 a right program prints HW=4 ISR=5,6; this one prints HW=8 ISR=5.",
		Hint:     "A follower rejoins during its own FETCH; STATUS only removes. Does your STATUS add followers to the ISR?",
		Replaces: "Steps",
		Apply: func(r *isr.Rules) {
			r.Steps.Fetch = steplist.Without(r.Steps.Fetch, isr.JoinFetcher)
			r.Steps.Status = steplist.Prepend(r.Steps.Status, isr.JoinEligible)
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				r.Steps.Fetch = steplist.Without(r.Steps.Fetch, isr.JoinFetcher)
				r.Steps.Status = steplist.InsertAfter(r.Steps.Status, isr.ShrinkISR, isr.JoinEligible)
			},
			func(r *isr.Rules) {
				r.Steps.Fetch = steplist.Without(r.Steps.Fetch, isr.JoinFetcher)
				r.Steps.Status = steplist.Prepend(r.Steps.Status, isr.JoinEligible)
				r.Joins = func(c *isr.Config, s *isr.State, follower int, t int64) bool {
					return !r.Leaves(c, s, follower, t)
				}
			},
			func(r *isr.Rules) {
				r.Steps.Fetch = steplist.Without(r.Steps.Fetch, isr.JoinFetcher)
				r.Steps.Status = steplist.Replace(r.Steps.Status, isr.ShrinkISR, isr.ShrinkOrJoin)
			},
		},
		VariantDoes: []string{
			"The program brings nobody back at a fetch. Its check in STATUS removes the late followers, and " +
				"then adds all that have reached the high watermark, late or not.",
			"The program brings nobody back at a fetch. Its check in STATUS makes the ISR anew from the times " +
				"alone: it includes whoever was caught up within LAG_MAX, even below the high watermark.",
			"The program brings nobody back at a fetch. Its check in STATUS removes a late member, or adds " +
				"a follower that was outside and has reached the high watermark. So it removes and adds a late " +
				"follower by turns.",
		},
	}
}

func rejoinOnlyIfRecent() Mistake {
	return Mistake{
		ID: "rejoin-only-if-recent", Title: "the program keeps out a late follower that reached the HW",
		Topic: JoinRule, Stage: "5-rejoin",
		Does: "The program keeps out a follower that has reached the high watermark, unless that follower was " +
			"also caught up within LAG_MAX.",
		Tempting: "The next check would remove a late one anyway, so adding it looks pointless.",
		LessonSays: "To rejoin, a follower only has to reach the HW, even if it is late. Only a check removes it, " +
			"and it may have caught up by then.",
		Shows: "LAG_MAX 500. Broker 6 left at t=600, is late, but reaches HW=4 at t=620. It then counts at " +
			"once: at t=660 a right program prints HW=8 ISR=5,6,7; this one kept it out: HW=12 ISR=5,7.",
		Hint:     "Only the follower's LEO and the HW decide whether it rejoins. Do you also look at lastCaughtUpTime?",
		Replaces: "Joins", Wraps: true,
		Apply: func(r *isr.Rules) {
			joins := r.Joins
			r.Joins = func(c *isr.Config, s *isr.State, follower int, t int64) bool {
				return joins(c, s, follower, t) && t-s.Replicas[follower].LastCaughtUpTime <= c.LagMax
			}
		},
	}
}

func rejoinResetsClock() Mistake {
	return Mistake{
		ID: "rejoin-resets-clock", Title: "the program sets lastCaughtUpTime when a follower rejoins",
		Topic: JoinRule, Stage: "5-rejoin",
		Does:     "The program sets a follower's lastCaughtUpTime to now when the follower joins the ISR.",
		Tempting: "A fresh start seems fair: it was just let in, why should the next check throw it out?",
		LessonSays: "Only the caught-up rule moves lastCaughtUpTime. A follower may join at the HW while it is " +
			"behind the leader, and is then as late as before.",
		Shows: "LAG_MAX 500. Broker 6 is out since t=600. At t=620 it joins at HW=4 while the leader has 8. " +
			"At t=630 a right program removes it again, ISR=5,7, because 630 - 0 > 500; this one prints " +
			"ISR=5,6,7.",
		Hint:     "Only the two branches of the caught-up rule change lastCaughtUpTime. Do you also set it when a follower rejoins?",
		Replaces: "Admit",
		Apply: func(r *isr.Rules) {
			r.Admit = func(f *isr.Replica, t int64) {
				f.InISR = true
				f.LastCaughtUpTime = t
			}
		},
	}
}

func rejoinByOldLEO() Mistake {
	return Mistake{
		ID: "rejoin-by-old-leo", Title: "the program uses a follower's old LEO to decide whether it rejoins",
		Topic: JoinRule, Stage: "5-rejoin",
		Does: "The program decides whether a follower rejoins before it stores the new LEO. So the follower rejoins one " +
			"fetch too late.",
		Tempting:   "It seems natural to check whether the follower may join at the top of the FETCH handler.",
		LessonSays: "Whether a follower rejoins depends on its new LEO, which is the offset of this fetch.",
		Shows: "LAG_MAX 500. Broker 6 is out since t=550, HW=4, and asks for offset 4 at t=600. At t=601 a " +
			"right program prints ISR=5,6; this one prints ISR=5 and needs another fetch.",
		Hint:     "Does your FETCH compare the follower's LEO with the HW before it stores the new LEO?",
		Replaces: "Steps",
		Apply: func(r *isr.Rules) {
			r.Steps.Fetch = steplist.MoveBefore(r.Steps.Fetch, isr.JoinFetcher, isr.RecordFetch)
		},
	}
}

func rejoinReadmitsAll() Mistake {
	return Mistake{
		ID: "rejoin-readmits-all", Title: "the program lets other followers rejoin when one fetches",
		Topic: JoinRule, Stage: "6-high-watermark",
		Does: "The program brings back every follower that is at or above the high watermark when any one " +
			"follower fetches.",
		Tempting: "A loop over the replicas after each fetch is handy, and those others do satisfy the " +
			"condition.",
		LessonSays: "Only the follower that fetches can rejoin. No follower joins without a fetch of its own.",
		Shows: "LAG_MAX 500. Brokers 6 and 7 left at t=600 with LEO 4. Broker 6 rejoins at t=610; 7 must not " +
			"come along and hold the HW. At t=690 a right program prints HW=12 ISR=5,6; this one prints " +
			"HW=8 ISR=5,6,7.",
		Hint:     "Only the follower that fetches may rejoin. Does your FETCH loop over all followers?",
		Replaces: "Steps",
		Apply: func(r *isr.Rules) {
			r.Steps.Fetch = steplist.Replace(r.Steps.Fetch, isr.JoinFetcher, isr.JoinEligible)
		},
	}
}
