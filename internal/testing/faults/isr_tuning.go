package faults

import (
	"slices"

	"isrgrade/reference/isr"
)

// tuningISRFaults returns the isr track's faults that may be used to tune the diagnosis.
//
// A constructor such as [joinsIf] (see isr_constructors.go) takes a description and the wrong rule. A follower's lag is
// the time since it was last caught up, and the follower is late if its lag exceeds LagMax. Replica 0 is the leader.
func tuningISRFaults() []isrFault {
	return slices.Concat(
		caughtUpFaults(), caughtUpTimeFaults(), leaveFaults(), joinFaults(), watermarkFaults(), advanceFaults(), fetchStateFaults(), writeAndStepFaults(),
		moreMembershipFaults(), moreOffsetFaults(), moreWriteAndStartFaults(),
	)
}

func caughtUpFaults() []isrFault {
	return []isrFault{
		caughtUpIf("within two records of the end is caught up", func(s *state, _ *isr.Replica, offset int64) bool { return offset >= s.LeaderLEO()-2 }),
		caughtUpIf("half of the log is caught up", func(s *state, _ *isr.Replica, offset int64) bool { return offset >= s.LeaderLEO()/2 }),
		caughtUpIf("level with the slowest other follower is caught up", func(s *state, f *isr.Replica, offset int64) bool {
			others := otherFollowerLEOs(s, f)
			return offset >= s.LeaderLEO() || len(others) > 0 && offset >= others[0]
		}),
		caughtUpIf("level with the fastest other follower is caught up", func(s *state, f *isr.Replica, offset int64) bool {
			others := otherFollowerLEOs(s, f)
			return offset >= s.LeaderLEO() || len(others) > 0 && offset >= others[len(others)-1]
		}),
		caughtUpIf("caught up only above the HW", func(s *state, f *isr.Replica, offset int64) bool {
			return offset >= s.LeaderLEO() && offset > s.HW || offset >= f.LastFetchLeaderLEO && offset > s.HW
		}).including("second-branch-now"),
		caughtUpIf("caught up when exactly one batch behind", func(s *state, f *isr.Replica, offset int64) bool {
			return offset >= s.LeaderLEO() || f.Fetched && offset == f.LastFetchLeaderLEO
		}).including("second-branch-now"),
	}
}

// caughtUpTimeFaults returns faults in the rule that updates a follower's last caught-up time when it fetches. The correct
// rule has two branches, to which the faults' names refer. In the first, the follower fetches at the leader's LEO, and is
// caught up as of now. In the second, it reaches only the LEO that the leader had at the follower's previous fetch, and is
// caught up as of that previous fetch.
func caughtUpTimeFaults() []isrFault {
	return []isrFault{
		caughtUpTimeIs("the second branch credits the middle of both fetches", func(s *state, f *isr.Replica, now, offset, correct int64) int64 {
			if offset < s.LeaderLEO() && offset >= f.LastFetchLeaderLEO {
				return max(f.LastCaughtUpTime, f.LastFetchTime+(now-f.LastFetchTime)/2)
			}
			return correct
		}),
		caughtUpTimeIs("the second branch is for members only", func(s *state, f *isr.Replica, _, offset, correct int64) int64 {
			if offset < s.LeaderLEO() && !f.InISR {
				return f.LastCaughtUpTime
			}
			return correct
		}),
		caughtUpTimeIs("a follower outside the ISR is never credited", func(_ *state, f *isr.Replica, _, _, correct int64) int64 {
			if !f.InISR {
				return f.LastCaughtUpTime
			}
			return correct
		}),
		caughtUpTimeIs("the first branch credits the previous fetch", func(s *state, f *isr.Replica, _, offset, correct int64) int64 {
			if offset >= s.LeaderLEO() {
				return max(f.LastCaughtUpTime, f.LastFetchTime)
			}
			return correct
		}),
		caughtUpTimeIs("any fetch credits the previous one", func(s *state, f *isr.Replica, now, offset, _ int64) int64 {
			if offset >= s.LeaderLEO() {
				return now
			}
			return max(f.LastCaughtUpTime, f.LastFetchTime)
		}),
		caughtUpTimeIs("a first fetch is never credited", func(_ *state, f *isr.Replica, _, _, correct int64) int64 {
			if !f.Fetched {
				return f.LastCaughtUpTime
			}
			return correct
		}),
		caughtUpTimeIs("a repeated fetch at the LEO is not credited", func(s *state, f *isr.Replica, _, offset, correct int64) int64 {
			if offset >= s.LeaderLEO() && offset == f.LEO && f.Fetched {
				return f.LastCaughtUpTime
			}
			return correct
		}),
		caughtUpTimeIs("a fetch below the HW resets the caught-up time", func(s *state, f *isr.Replica, _, offset, correct int64) int64 {
			if offset < s.HW {
				return 0
			}
			return correct
		}),
	}
}

func leaveFaults() []isrFault {
	return []isrFault{
		leavesByLag("twice the limit", func(c *config, _ *state, _ int, lag int64) bool { return lag > 2*c.LagMax }),
		leavesByLag("half the limit", func(c *config, _ *state, _ int, lag int64) bool { return lag > c.LagMax/2 }),
		leavesByLag("a third more than the limit", func(c *config, _ *state, _ int, lag int64) bool { return lag > c.LagMax+c.LagMax/3 }),
		leavesByLag("the limit times the number of followers in the ISR", func(c *config, s *state, _ int, lag int64) bool {
			return lag > c.LagMax*int64(s.ISRSize()-1)
		}),
		leavesByLag("the limit is at least 100 ms", func(c *config, _ *state, _ int, lag int64) bool { return lag > max(c.LagMax, 100) }),
		leavesByLag("the limit is at most 400 ms", func(c *config, _ *state, _ int, lag int64) bool { return lag > min(c.LagMax, 400) }),
		leavesByLag("the limit plus the follower's index", func(c *config, _ *state, i int, lag int64) bool { return lag > c.LagMax+int64(i) }),
		leavesByLag("late and at least two records behind", func(c *config, s *state, i int, lag int64) bool {
			return lag > c.LagMax && s.LeaderLEO()-s.Replicas[i].LEO >= 2
		}),
		leavesByLag("late or more than three records behind", func(c *config, s *state, i int, lag int64) bool {
			return lag > c.LagMax || s.LeaderLEO()-s.Replicas[i].LEO > 3
		}),
		leavesByLag("no follower leaves while the log is empty", func(c *config, s *state, _ int, lag int64) bool {
			return lag > c.LagMax && s.LeaderLEO() > 0
		}),
		leavesByLag("the ISR never shrinks below two", func(c *config, s *state, _ int, lag int64) bool { return lag > c.LagMax && s.ISRSize() > 2 }),
		leavesByLag("late or with less than half of the log", func(c *config, s *state, i int, lag int64) bool {
			return lag > c.LagMax || s.Replicas[i].LEO < s.LeaderLEO()/2
		}),
		leavesIf("stays if an earlier follower is at least as late", func(c *config, s *state, i int, now int64) bool {
			for k := range i {
				if isLate(c, s, k, now) && s.Replicas[k].LastCaughtUpTime <= s.Replicas[i].LastCaughtUpTime {
					return false
				}
			}
			return isLate(c, s, i, now)
		}),
		leavesIf("all leave when one is late", func(c *config, s *state, _ int, now int64) bool {
			for k := range s.Replicas {
				if s.Replicas[k].InISR && isLate(c, s, k, now) {
					return true
				}
			}
			return false
		}),
		leavesIf("only if another follower in the ISR is not late", func(c *config, s *state, i int, now int64) bool {
			for k := 1; k < len(s.Replicas); k++ {
				if k != i && s.Replicas[k].InISR && !isLate(c, s, k, now) {
					return isLate(c, s, i, now)
				}
			}
			return false
		}),
		leavesIf("late and silent for half the limit", func(c *config, s *state, i int, now int64) bool {
			return isLate(c, s, i, now) && now-s.Replicas[i].LastFetchTime > c.LagMax/2
		}),
		leavesIf("the lag counts from midway between the caught-up time and the last fetch", func(c *config, s *state, i int, now int64) bool {
			f := &s.Replicas[i]
			return now-(f.LastCaughtUpTime+(f.LastFetchTime-f.LastCaughtUpTime)/2) > c.LagMax
		}),
	}
}

func joinFaults() []isrFault {
	return []isrFault{
		joinsIf("one below the HW may join", func(_ *config, s *state, f *isr.Replica, _ int64) bool { return f.LEO >= s.HW-1 }),
		joinsIf("halfway from the HW to the LEO may join", func(_ *config, s *state, f *isr.Replica, _ int64) bool {
			return f.LEO >= s.HW+(s.LeaderLEO()-s.HW+1)/2
		}),
		joinsIf("only while the ISR is too small", func(c *config, s *state, f *isr.Replica, _ int64) bool {
			return f.LEO >= s.HW && s.ISRSize() < c.MinISR
		}),
		joinsIf("only if caught up within twice the limit", func(c *config, s *state, f *isr.Replica, now int64) bool {
			return f.LEO >= s.HW && now-f.LastCaughtUpTime <= 2*c.LagMax
		}),
		joinsIf("level with the slowest member may join", func(_ *config, s *state, f *isr.Replica, _ int64) bool {
			return f.LEO >= isrLEOs(s)[0]
		}),
		joinsIf("only the furthest follower outside the ISR joins", func(_ *config, s *state, f *isr.Replica, _ int64) bool {
			for i := range s.Replicas {
				if !s.Replicas[i].InISR && s.Replicas[i].LEO > f.LEO {
					return false
				}
			}
			return f.LEO >= s.HW
		}),
		joinsIf("nobody joins at an HW of 0", func(_ *config, s *state, f *isr.Replica, _ int64) bool { return f.LEO >= s.HW && s.HW > 0 }),
		joinsIf("nine tenths of the log may join", func(_ *config, s *state, f *isr.Replica, _ int64) bool { return f.LEO >= s.LeaderLEO()/10*9 }),
		joinsIf("only while no record is uncommitted", func(_ *config, s *state, f *isr.Replica, _ int64) bool {
			return f.LEO >= s.HW && s.HW == s.LeaderLEO()
		}),
		{name: "joining forgets the previous fetch", rule: "Admit", apply: func(r *isr.Rules) {
			// Admit is the rule that puts the follower f into the ISR.
			r.Admit = func(f *isr.Replica, _ int64) { f.InISR, f.LastFetchLeaderLEO, f.LastFetchTime = true, 0, 0 }
		}},
		{name: "joining resets the caught-up time", rule: "Admit", apply: func(r *isr.Rules) {
			r.Admit = func(f *isr.Replica, _ int64) { f.InISR, f.LastCaughtUpTime = true, 0 }
		}},
	}
}

func watermarkFaults() []isrFault {
	return []isrFault{
		hwIs("the average of the ISR", func(_ *config, s *state) int64 {
			sum, leos := int64(0), isrLEOs(s)
			for _, leo := range leos {
				sum += leo / int64(len(leos))
			}
			return sum
		}),
		hwIs("the furthest follower", func(_ *config, s *state) int64 {
			leos := otherFollowerLEOs(s, nil)
			if len(leos) == 0 {
				return s.LeaderLEO()
			}
			return leos[len(leos)-1]
		}),
		hwIs("the second smallest", func(_ *config, s *state) int64 {
			leos := isrLEOs(s)
			return leos[min(1, len(leos)-1)]
		}),
		hwIs("empty followers do not count", func(_ *config, s *state) int64 {
			leos := sortedLEOs(s, func(i int) bool { return s.Replicas[i].InISR && (i == isr.Leader || s.Replicas[i].LEO > 0) })
			if len(leos) == 0 {
				return s.HW
			}
			return leos[0]
		}),
		hwIs("the leader's lowest LEO at the members' last fetches", func(_ *config, s *state) int64 {
			lowest := s.LeaderLEO()
			for _, r := range s.Replicas[1:] {
				if r.InISR {
					lowest = min(lowest, r.LastFetchLeaderLEO)
				}
			}
			return lowest
		}),
		hwIs("moves only when everybody is in sync", func(_ *config, s *state) int64 {
			if s.ISRSize() < len(s.Replicas) {
				return s.HW
			}
			return isrLEOs(s)[0]
		}),
		hwIs("followers outside the ISR count if they are above the HW", func(_ *config, s *state) int64 {
			return append(sortedLEOs(s, func(i int) bool { return s.Replicas[i].InISR || s.Replicas[i].LEO > s.HW }), s.LeaderLEO())[0]
		}),
		hwIs("the first follower decides", func(_ *config, s *state) int64 {
			if len(s.Replicas) > 1 && s.Replicas[1].InISR {
				return s.Replicas[1].LEO
			}
			return isrLEOs(s)[0]
		}),
		hwIs("min.insync.replicas have it", func(c *config, s *state) int64 {
			leos := isrLEOs(s)
			return leos[max(0, len(leos)-c.MinISR)]
		}),
	}
}

func advanceFaults() []isrFault {
	return []isrFault{
		hwAdvancesTo("one record at a time", func(hw, candidate int64) int64 { return max(hw, min(candidate, hw+1)) }),
		hwAdvancesTo("half of the way", func(hw, candidate int64) int64 { return max(hw, hw+(candidate-hw)/2) }),
		hwAdvancesTo("only by two or more", func(hw, candidate int64) int64 {
			if candidate-hw < 2 {
				return hw
			}
			return candidate
		}),
		hwAdvancesTo("goes back by one at most", func(hw, candidate int64) int64 { return max(hw-1, candidate) }),
		{name: "a positive HW is printed one too high", rule: "ReportedHW", apply: func(r *isr.Rules) {
			r.ReportedHW = func(hw int64) int64 { return hw + min(hw, 1) }
		}},
	}
}

func fetchStateFaults() []isrFault {
	return []isrFault{
		followerLEOIs("never below the HW", func(s *state, _ *isr.Replica, offset int64) int64 { return max(offset, s.HW) }),
		followerLEOIs("never at the end", func(s *state, _ *isr.Replica, offset int64) int64 { return max(0, min(offset, s.LeaderLEO()-1)) }),
		followerLEOIs("halfway from the previous LEO to the offset", func(_ *state, f *isr.Replica, offset int64) int64 {
			return f.LEO + (offset-f.LEO)/2
		}),
		followerLEOIs("an offset of 0 is ignored", func(_ *state, f *isr.Replica, offset int64) int64 {
			if offset == 0 {
				return f.LEO
			}
			return offset
		}),
		followerLEOIs("at most the leader's LEO at the previous fetch", func(_ *state, f *isr.Replica, offset int64) int64 {
			return min(offset, max(f.LEO, f.LastFetchLeaderLEO))
		}),
		recordsFetchBy("the offset is recorded instead of the leader's LEO", func(_ *state, f *isr.Replica, now, offset int64) {
			f.LastFetchLeaderLEO, f.LastFetchTime = offset, now
		}),
		recordsFetchBy("a fetch is recorded only if the leader's LEO has changed", func(s *state, f *isr.Replica, now, _ int64) {
			if s.LeaderLEO() != f.LastFetchLeaderLEO {
				f.LastFetchLeaderLEO, f.LastFetchTime = s.LeaderLEO(), now
			}
		}),
		recordsFetchBy("only the fetches of members are recorded", func(s *state, f *isr.Replica, now, _ int64) {
			if f.InISR {
				f.LastFetchLeaderLEO, f.LastFetchTime = s.LeaderLEO(), now
			}
		}),
	}
}

func writeAndStepFaults() []isrFault {
	return []isrFault{
		acceptsWritesIf("one member fewer than MIN_ISR is enough", func(c *config, isrSize int) bool { return isrSize >= c.MinISR-1 }),
		acceptsWritesIf("a majority of the replicas is enough", func(c *config, isrSize int) bool { return 2*isrSize > len(c.Replicas) }),
		acceptsWritesIf("two are always enough", func(c *config, isrSize int) bool { return isrSize >= min(c.MinISR, 2) }),
		acceptsWritesIf("a leader whose followers have all left refuses writes", func(c *config, isrSize int) bool {
			return isrSize >= c.MinISR && (isrSize > 1 || len(c.Replicas) == 1)
		}),
		{name: "large appends lose a record", rule: "Grow", apply: func(r *isr.Rules) {
			// Grow returns the leader's LEO after it appends n records.
			r.Grow = func(leo, n int64) int64 {
				if n > 3 {
					return leo + n - 1
				}
				return leo + n
			}
		}},
		{name: "only the first follower begins in the ISR", rule: "Start", apply: func(r *isr.Rules) {
			correct := r.Start // Start sets up the initial state
			r.Start = func(c *config, s *state) {
				correct(c, s)
				for i := 2; i < len(s.Replicas); i++ {
					s.Replicas[i].InISR = false
				}
			}
		}},
		withSteps("STATUS prints before it shrinks the ISR", func(s *isr.Steps) {
			s.Status = []isr.Action{isr.Print, isr.ShrinkISR, isr.RaiseHW}
		}),
		withSteps("the HW is raised before the fetch is recorded", func(s *isr.Steps) {
			s.Fetch = []isr.Action{isr.CreditCaughtUp, isr.RaiseHW, isr.RecordFetch, isr.JoinFetcher}
		}),
		withSteps("an APPEND lets followers return", func(s *isr.Steps) {
			s.Append = []isr.Action{isr.GrowLog, isr.JoinEligible, isr.RaiseHW}
		}),
		withSteps("APPEND shrinks the ISR, and STATUS does not", func(s *isr.Steps) {
			s.Append = []isr.Action{isr.GrowLog, isr.ShrinkISR, isr.RaiseHW}
			s.Status = []isr.Action{isr.RaiseHW, isr.Print}
		}),
	}
}
