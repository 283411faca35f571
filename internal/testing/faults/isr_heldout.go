package faults

import (
	"slices"

	"isrgrade/reference/isr"
)

// heldOutISRFaults returns the isr track's held-out faults. Do not tune the diagnosis on them. None of the diagnosis's
// decoys imitates them, except for "FETCH shrinks the ISR twice".
//
// [tuningISRFaults] explains the notation.
func heldOutISRFaults() []isrFault {
	return slices.Concat(heldOutLeaveAndJoinFaults(), heldOutCaughtUpTimeFaults(), heldOutOtherFaults())
}

func heldOutLeaveAndJoinFaults() []isrFault {
	return []isrFault{
		leavesIf("the lag and the limit are rounded down to 10 ms", func(c *config, s *state, i int, now int64) bool {
			return (now-s.Replicas[i].LastCaughtUpTime)/10 > c.LagMax/10
		}),
		leavesIf("late, and the followers' average lag exceeds the limit too", func(c *config, s *state, i int, now int64) bool {
			sum := int64(0)
			for k := 1; k < len(s.Replicas); k++ {
				sum += now - s.Replicas[k].LastCaughtUpTime
			}
			return sum > c.LagMax*int64(len(s.Replicas)-1) && now-s.Replicas[i].LastCaughtUpTime > c.LagMax
		}),
		leavesIf("the lag counts up to the latest caught-up time, not up to now", func(c *config, s *state, i int, now int64) bool {
			latest := int64(0)
			for k := 1; k < len(s.Replicas); k++ {
				latest = max(latest, s.Replicas[k].LastCaughtUpTime)
			}
			return latest-s.Replicas[i].LastCaughtUpTime > c.LagMax
		}),
		leavesByLag("late, or missing more than half of the log", func(c *config, s *state, i int, lag int64) bool {
			return lag > c.LagMax || 2*(s.LeaderLEO()-s.Replicas[i].LEO) > s.LeaderLEO()+2
		}),
		leavesByLag("late and exactly at the HW", func(c *config, s *state, i int, lag int64) bool {
			return lag > c.LagMax && s.Replicas[i].LEO == s.HW
		}),
		leavesByLag("an in-sync majority is kept", func(c *config, s *state, _ int, lag int64) bool {
			return lag > c.LagMax && 2*(s.ISRSize()-1) > len(c.Replicas)
		}),
		joinsIf("must be level with the furthest follower in the ISR", func(_ *config, s *state, f *isr.Replica, _ int64) bool {
			highest := int64(0)
			for i := 1; i < len(s.Replicas); i++ {
				if s.Replicas[i].InISR {
					highest = max(highest, s.Replicas[i].LEO)
				}
			}
			return f.LEO >= max(highest, s.HW)
		}),
		joinsIf("within five records of the end", func(_ *config, s *state, f *isr.Replica, _ int64) bool { return f.LEO >= s.LeaderLEO()-5 }),
		joinsIf("only exactly at the HW", func(_ *config, s *state, f *isr.Replica, _ int64) bool { return f.LEO == s.HW }),
		joinsIf("only the furthest follower outside the ISR, and not with an empty log", func(_ *config, s *state, f *isr.Replica, _ int64) bool {
			for i := range s.Replicas {
				if !s.Replicas[i].InISR && s.Replicas[i].LEO > f.LEO {
					return false
				}
			}
			return f.LEO > 0 && f.LEO >= s.HW
		}),
	}
}

func heldOutCaughtUpTimeFaults() []isrFault {
	return []isrFault{
		caughtUpTimeIs("a member that fetches at the HW is caught up", func(s *state, f *isr.Replica, now, offset, correct int64) int64 {
			if f.InISR && offset >= s.HW {
				return now
			}
			return correct
		}),
		caughtUpTimeIs("a fetch after more than a second of silence does not count", func(_ *state, f *isr.Replica, now, _, correct int64) int64 {
			if now-f.LastFetchTime > 1000 {
				return f.LastCaughtUpTime
			}
			return correct
		}),
		caughtUpTimeIs("a follower that fetches below its LEO is caught up", func(_ *state, f *isr.Replica, now, offset, correct int64) int64 {
			if offset < f.LEO {
				return now
			}
			return correct
		}),
		caughtUpTimeIs("any progress means that it was caught up at the previous fetch", func(s *state, f *isr.Replica, now, offset, _ int64) int64 {
			if offset >= s.LeaderLEO() {
				return now
			}
			if offset >= f.LEO+1 {
				return max(f.LastCaughtUpTime, f.LastFetchTime)
			}
			return f.LastCaughtUpTime
		}).including("any-progress-counts"),
	}
}

func heldOutOtherFaults() []isrFault {
	return []isrFault{
		hwIs("the second highest LEO in the ISR", func(_ *config, s *state) int64 {
			leos := isrLEOs(s)
			return leos[max(0, len(leos)-2)]
		}),
		hwIs("the lowest LEO of all followers, in the ISR or not", func(_ *config, s *state) int64 {
			if leos := otherFollowerLEOs(s, nil); len(leos) > 0 {
				return leos[0]
			}
			return s.LeaderLEO()
		}).including("hw-over-all-replicas"),
		hwIs("only members that have fetched and the leader", func(_ *config, s *state) int64 {
			return append(sortedLEOs(s, func(i int) bool { return s.Replicas[i].InISR && (i == isr.Leader || s.Replicas[i].Fetched) }), s.LeaderLEO())[0]
		}),
		hwIs("one lower for each replica outside the ISR", func(c *config, s *state) int64 {
			return max(0, isrLEOs(s)[0]-int64(len(c.Replicas)-s.ISRSize()))
		}),
		hwAdvancesTo("a rise of more than ten is ignored", func(hw, candidate int64) int64 {
			if candidate > hw+10 {
				return hw
			}
			return max(hw, candidate)
		}),
		followerLEOIs("one too high after a fetch at the leader's LEO", func(s *state, _ *isr.Replica, offset int64) int64 {
			if offset == s.LeaderLEO() {
				return offset + 1
			}
			return offset
		}),
		followerLEOIs("halfway from the offset to the leader's LEO", func(s *state, _ *isr.Replica, offset int64) int64 {
			return offset + (s.LeaderLEO()-offset)/2
		}),
		recordsFetchBy("the mean of the offset and the leader's LEO is recorded", func(s *state, f *isr.Replica, now, offset int64) {
			f.LastFetchLeaderLEO, f.LastFetchTime = (s.LeaderLEO()+offset)/2, now
		}),
		acceptsWritesIf("a majority of min.insync.replicas", func(c *config, isrSize int) bool { return 2*isrSize > c.MinISR }),
		withSteps("FETCH shrinks the ISR twice", func(s *isr.Steps) {
			s.Fetch = slices.Concat([]isr.Action{isr.ShrinkISR}, s.Fetch, []isr.Action{isr.ShrinkISR, isr.RaiseHW})
		}),
		withSteps("STATUS lets followers rejoin before it shrinks the ISR", func(s *isr.Steps) {
			s.Status = slices.Concat([]isr.Action{isr.JoinEligible}, s.Status)
		}),
	}
}
