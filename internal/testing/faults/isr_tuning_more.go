package faults

import (
	"slices"

	"isrgrade/reference/isr"
)

// This file continues the list of [tuningISRFaults]. Its faults were written without looking at the diagnosis's decoys.
//
// [tuningISRFaults] explains the notation.

func moreMembershipFaults() []isrFault {
	return []isrFault{
		leavesByLag("each missing record adds 10 ms to the lag", func(c *config, s *state, i int, lag int64) bool {
			return lag+10*(s.LeaderLEO()-s.Replicas[i].LEO) > c.LagMax
		}),
		leavesByLag("every second follower never leaves", func(c *config, _ *state, i int, lag int64) bool { return i%2 == 1 && lag > c.LagMax }),
		leavesByLag("a late follower stays unless it is above the HW", func(c *config, s *state, i int, lag int64) bool {
			return lag > c.LagMax && s.Replicas[i].LEO > s.HW
		}),
		leavesByLag("a late follower leaves only if it has the lowest LEO", func(c *config, s *state, i int, lag int64) bool {
			return lag > c.LagMax && s.Replicas[i].LEO == sortedLEOs(s, func(int) bool { return true })[0]
		}),
		leavesIf("the lag is averaged with the time since the last fetch", func(c *config, s *state, i int, now int64) bool {
			return 2*now-s.Replicas[i].LastCaughtUpTime-s.Replicas[i].LastFetchTime > 2*c.LagMax
		}),
		joinsIf("no follower joins before the time LAG_MAX", func(c *config, s *state, f *isr.Replica, now int64) bool {
			return f.LEO >= s.HW && now >= c.LagMax
		}),
		joinsIf("only if at most one record behind the leader", func(_ *config, s *state, f *isr.Replica, _ int64) bool {
			return f.LEO >= s.HW && f.LEO >= s.LeaderLEO()-1
		}),
		joinsIf("only while the ISR has fewer than three members", func(_ *config, s *state, f *isr.Replica, _ int64) bool {
			return f.LEO >= s.HW && s.ISRSize() < 3
		}),
		caughtUpTimeIs("the caught-up time is a millisecond too early", func(_ *state, f *isr.Replica, _, _, correct int64) int64 {
			return max(f.LastCaughtUpTime, correct-1)
		}),
		caughtUpTimeIs("a fetch below the leader's LEO counts only if it makes progress", func(s *state, f *isr.Replica, _, offset, correct int64) int64 {
			if offset < s.LeaderLEO() && offset <= f.LEO {
				return f.LastCaughtUpTime
			}
			return correct
		}),
		caughtUpTimeIs("no fetch counts while another follower is below the HW", func(s *state, f *isr.Replica, _, offset, correct int64) int64 {
			if others := otherFollowerLEOs(s, f); len(others) > 0 && others[0] < s.HW {
				return f.LastCaughtUpTime
			}
			return correct
		}),
	}
}

func moreOffsetFaults() []isrFault {
	return []isrFault{
		hwIs("a lone follower does not count", func(_ *config, s *state) int64 {
			if s.ISRSize() == 2 {
				return s.LeaderLEO()
			}
			return isrLEOs(s)[0]
		}),
		hwIs("the median of the ISR", func(_ *config, s *state) int64 {
			leos := isrLEOs(s)
			return leos[(len(leos)-1)/2]
		}),
		hwIs("never the whole log", func(_ *config, s *state) int64 {
			return min(isrLEOs(s)[0], max(0, s.LeaderLEO()-1))
		}),
		hwAdvancesTo("by at most five records", func(hw, candidate int64) int64 { return max(hw, min(candidate, hw+5)) }),
		hwAdvancesTo("even numbers only", func(hw, candidate int64) int64 { return max(hw, candidate-candidate%2) }),
		followerLEOIs("rises by at most two records per fetch", func(_ *state, f *isr.Replica, offset int64) int64 { return min(offset, f.LEO+2) }),
		followerLEOIs("falls only half of the way", func(_ *state, f *isr.Replica, offset int64) int64 {
			if offset < f.LEO {
				return (offset + f.LEO) / 2
			}
			return offset
		}),
		recordsFetchBy("only the first fetch is recorded", func(s *state, f *isr.Replica, now, _ int64) {
			if !f.Fetched || f.LastFetchTime == 0 {
				f.LastFetchLeaderLEO, f.LastFetchTime = s.LeaderLEO(), now
			}
		}),
		recordsFetchBy("the HW is recorded instead of the leader's LEO", func(s *state, f *isr.Replica, now, _ int64) {
			f.LastFetchLeaderLEO, f.LastFetchTime = s.HW, now
		}),
	}
}

func moreWriteAndStartFaults() []isrFault {
	return []isrFault{
		acceptsWritesIf("more than MIN_ISR members are needed, or all replicas", func(c *config, isrSize int) bool {
			return isrSize > c.MinISR || isrSize == len(c.Replicas)
		}),
		acceptsWritesIf("half of the replicas are needed as well", func(c *config, isrSize int) bool {
			return isrSize >= c.MinISR && 2*isrSize >= len(c.Replicas)
		}),
		{name: "an append of one record adds two", rule: "Grow", apply: func(r *isr.Rules) {
			// Grow returns the leader's LEO after it appends n records.
			r.Grow = func(leo, n int64) int64 {
				if n == 1 {
					return leo + 2
				}
				return leo + n
			}
		}},
		{name: "the last follower begins outside the ISR", rule: "Start", apply: func(r *isr.Rules) {
			correct := r.Start // Start sets up the initial state
			r.Start = func(c *config, s *state) {
				correct(c, s)
				if last := len(s.Replicas) - 1; last > 0 {
					s.Replicas[last].InISR = false
				}
			}
		}},
		withSteps("APPEND shrinks the ISR, and FETCH does not raise the HW", func(s *isr.Steps) {
			s.Append = append(slices.Clone(s.Append), isr.ShrinkISR)
			s.Fetch = slices.DeleteFunc(slices.Clone(s.Fetch), func(a isr.Action) bool { return a == isr.RaiseHW })
		}).including("hw-not-on-fetch"),
	}
}
