package faults

import (
	"slices"

	"isrgrade/reference/isr"
)

// This file has a constructor of faults for each rule of the isr track. In the functions that the constructors take, f
// is a follower, i is its index in s.Replicas, and offset is where it fetches from.

type isrFault = definition[isr.Rules]

type (
	config = isr.Config
	state  = isr.State
)

// caughtUpIf returns a fault in which a fetch sets the follower's last caught-up time to the time of the
// fetch if the given condition holds, and leaves it unchanged otherwise.
func caughtUpIf(name string, condition func(s *state, f *isr.Replica, offset int64) bool) isrFault {
	return isrFault{name: name, rule: "CaughtUp", apply: func(r *isr.Rules) {
		r.CaughtUp = func(s *state, i int, now, offset int64) int64 {
			if f := &s.Replicas[i]; condition(s, f, offset) {
				return max(f.LastCaughtUpTime, now)
			}
			return s.Replicas[i].LastCaughtUpTime
		}
	}}
}

// caughtUpTimeIs returns a fault that computes the follower's last caught-up time by the correct rule, and
// then passes that time through the given function.
func caughtUpTimeIs(name string, modify func(s *state, f *isr.Replica, now, offset, correct int64) int64) isrFault {
	return isrFault{name: name, rule: "CaughtUp", apply: func(r *isr.Rules) {
		correct := r.CaughtUp
		r.CaughtUp = func(s *state, i int, now, offset int64) int64 {
			return modify(s, &s.Replicas[i], now, offset, correct(s, i, now, offset))
		}
	}}
}

// leavesByLag returns a fault in which follower i leaves the ISR if the condition holds. Its lag is the time
// since it was last caught up.
func leavesByLag(name string, condition func(c *config, s *state, i int, lag int64) bool) isrFault {
	return isrFault{name: name, rule: "Leaves", apply: func(r *isr.Rules) {
		r.Leaves = func(c *config, s *state, i int, now int64) bool {
			return i != isr.Leader && condition(c, s, i, now-s.Replicas[i].LastCaughtUpTime)
		}
	}}
}

// leavesIf is like leavesByLag, but the condition gets the current time.
func leavesIf(name string, condition func(c *config, s *state, i int, now int64) bool) isrFault {
	return isrFault{name: name, rule: "Leaves", apply: func(r *isr.Rules) {
		r.Leaves = func(c *config, s *state, i int, now int64) bool { return i != isr.Leader && condition(c, s, i, now) }
	}}
}

// joinsIf returns a fault in which a follower joins the ISR if the condition holds.
func joinsIf(name string, condition func(c *config, s *state, f *isr.Replica, now int64) bool) isrFault {
	return isrFault{name: name, rule: "Joins", apply: func(r *isr.Rules) {
		r.Joins = func(c *config, s *state, i int, now int64) bool { return condition(c, s, &s.Replicas[i], now) }
	}}
}

// hwIs returns a fault in which compute replaces the rule for the candidate HW, the offset to which the high watermark may
// rise.
func hwIs(name string, compute func(c *config, s *state) int64) isrFault {
	return isrFault{name: name, rule: "HighWatermark", apply: func(r *isr.Rules) {
		r.HighWatermark = func(c *config, s *state, _ int64) int64 { return compute(c, s) }
	}}
}

// hwAdvancesTo returns a fault in which advance computes the new high watermark. Its arguments are the old HW and the
// candidate, the offset to which the HW may rise.
func hwAdvancesTo(name string, advance func(hw, candidate int64) int64) isrFault {
	return isrFault{name: name, rule: "Advance", apply: func(r *isr.Rules) { r.Advance = advance }}
}

// followerLEOIs returns a fault in the LEO that the leader stores for a follower after its fetch.
func followerLEOIs(name string, leo func(s *state, f *isr.Replica, offset int64) int64) isrFault {
	return isrFault{name: name, rule: "FollowerLEO", apply: func(r *isr.Rules) {
		r.FollowerLEO = func(s *state, i int, offset int64) int64 { return leo(s, &s.Replicas[i], offset) }
	}}
}

// recordsFetchBy returns a fault in what the leader remembers of a follower's fetch. The function record replaces the rule
// that sets the follower's LastFetchTime and LastFetchLeaderLEO.
func recordsFetchBy(name string, record func(s *state, f *isr.Replica, now, offset int64)) isrFault {
	return isrFault{name: name, rule: "Remember", apply: func(r *isr.Rules) {
		r.Remember = func(s *state, i int, now, offset int64) { record(s, &s.Replicas[i], now, offset) }
	}}
}

// acceptsWritesIf returns a fault in which writes are accepted if the condition holds.
func acceptsWritesIf(name string, condition func(c *config, isrSize int) bool) isrFault {
	return isrFault{name: name, rule: "AcceptsWrites", apply: func(r *isr.Rules) { r.AcceptsWrites = condition }}
}

// withSteps returns a fault that changes which actions a command performs, or their order. The function edit changes the
// correct lists of actions, of which there is one for each command.
func withSteps(name string, edit func(*isr.Steps)) isrFault {
	return isrFault{name: name, rule: "Steps", apply: func(r *isr.Rules) { edit(&r.Steps) }}
}

// sortedLEOs returns the LEOs of the replicas that include selects, in ascending order.
func sortedLEOs(s *state, include func(i int) bool) []int64 {
	var leos []int64
	for i := range s.Replicas {
		if include(i) {
			leos = append(leos, s.Replicas[i].LEO)
		}
	}
	slices.Sort(leos)
	return leos
}

// otherFollowerLEOs returns the sorted LEOs of all followers except f, which may be nil.
func otherFollowerLEOs(s *state, f *isr.Replica) []int64 {
	return sortedLEOs(s, func(i int) bool { return i != isr.Leader && &s.Replicas[i] != f })
}

// isrLEOs returns the sorted LEOs of the ISR, or only the leader's if the ISR is empty.
func isrLEOs(s *state) []int64 {
	if s.ISRSize() == 0 {
		return []int64{s.LeaderLEO()}
	}
	return sortedLEOs(s, func(i int) bool { return s.Replicas[i].InISR })
}

func isLate(c *config, s *state, i int, now int64) bool {
	return i != isr.Leader && now-s.Replicas[i].LastCaughtUpTime > c.LagMax
}
