package mistakes

import (
	"slices"

	"isrgrade/reference/internal/steplist"
	reference "isrgrade/reference/isr"
)

// Unlisted rules that look at more than the present: what earlier checks and fetches found,
// and commands that change nothing at all.

// leaveHistories: what earlier checks found or when they were counts too.
func leaveHistories() []edit {
	var ways []edit
	for _, inARow := range []int64{2, 3} {
		for _, anew := range []bool{false, true} {
			ways = append(ways, bentLeaves(func(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
				return heldInARow(&s.Replicas[i], leaves(c, s, i, t), inARow, anew)
			}))
		}
	}
	for _, period := range []func(c *reference.Config) int64{
		func(c *reference.Config) int64 { return c.LagMax / 2 },
		func(c *reference.Config) int64 { return c.LagMax },
	} {
		ways = append(ways, bentLeaves(func(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
			if t != s.Noted && t-s.Noted < period(c) {
				return false
			}
			s.Noted = t
			return leaves(c, s, i, t)
		}))
	}
	return ways
}

// earlierClocks: the check goes by the time of an earlier command: of the last APPEND or
// FETCH, of the last STATUS, or of the last of all.
func earlierClocks() []edit {
	notes := func(steps *[]reference.Action) { *steps = steplist.Append(*steps, reference.NoteTime) }
	var ways []edit
	for _, note := range []edit{
		func(r *reference.Rules) { notes(&r.Steps.Append); notes(&r.Steps.Fetch) },
		func(r *reference.Rules) { notes(&r.Steps.Status) },
		func(r *reference.Rules) { notes(&r.Steps.Append); notes(&r.Steps.Fetch); notes(&r.Steps.Status) },
	} {
		ways = append(ways, func(r *reference.Rules) {
			note(r)
			bentLeaves(func(leaves condition, c *reference.Config, s *leader, i int, _ int64) bool {
				return leaves(c, s, i, s.Noted)
			})(r)
		})
	}
	return ways
}

// silentSinceLastCheck: who made no fetch since the check before leaves, whatever the time.
func silentSinceLastCheck(r *reference.Rules) {
	const heard, silent = 1, 0
	remember := r.Remember
	r.Remember = func(s *leader, i int, t, offset int64) {
		s.Replicas[i].Noted = heard
		remember(s, i, t, offset)
	}
	r.Leaves = func(_ *reference.Config, s *leader, i int, _ int64) bool {
		left := i != reference.Leader && s.Replicas[i].Noted == silent
		s.Replicas[i].Noted = silent
		return left
	}
}

// joinHistories: one fetch from far enough is too few.
func joinHistories() []edit {
	var ways []edit
	for _, inARow := range []int64{2, 3} {
		for _, anew := range []bool{false, true} {
			ways = append(ways, func(r *reference.Rules) {
				joins := r.Joins
				r.Joins = func(c *reference.Config, s *leader, i int, t int64) bool {
					return heldInARow(&s.Replicas[i], joins(c, s, i, t), inARow, anew)
				}
			})
		}
	}
	return ways
}

// joinPauses: who left stays outside for some time.
func joinPauses() []edit {
	var ways []edit
	for _, part := range []int64{1, 2} {
		ways = append(ways, func(r *reference.Rules) {
			bentLeaves(func(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
				left := leaves(c, s, i, t)
				if left {
					s.Replicas[i].Noted = t
				}
				return left
			})(r)
			joins := r.Joins
			r.Joins = func(c *reference.Config, s *leader, i int, t int64) bool {
				return joins(c, s, i, t) && t-s.Replicas[i].Noted >= c.LagMax/part
			}
		})
	}
	return ways
}

// heldInARow says whether a condition holds for the so manieth time in a row. Noted counts
// them; anew says that it begins again once that was so.
func heldInARow(f *peer, holds bool, times int64, anew bool) bool {
	if !holds {
		f.Noted = 0
		return false
	}
	f.Noted++
	enough := f.Noted >= times
	if enough && anew {
		f.Noted = 0
	}
	return enough
}

// ignoredFetches: some fetches are taken for old or foreign ones, and change nothing.
func ignoredFetches() []edit {
	ways := []edit{staleFetchesIgnored, func(r *reference.Rules) {
		staleFetchesIgnored(r)
		r.Steps.Fetch = steplist.Replace(r.Steps.Fetch, reference.RaiseHW, reference.RaiseHWUnlessNoted)
	}}
	for _, ignored := range []func(s *leader, f *peer, offset int64) bool{
		func(_ *leader, f *peer, offset int64) bool { return f.Fetched && offset == f.LEO },
		func(_ *leader, f *peer, offset int64) bool { return f.Fetched && offset <= f.LEO },
		func(_ *leader, f *peer, offset int64) bool { return offset <= f.LEO },
		func(_ *leader, f *peer, offset int64) bool { return offset == f.LEO },
		func(_ *leader, f *peer, offset int64) bool { return f.InISR && offset == f.LEO },
		func(s *leader, _ *peer, offset int64) bool { return offset < s.HW },
		func(_ *leader, f *peer, _ int64) bool { return !f.InISR },
	} {
		ways = append(ways, func(r *reference.Rules) { ignoreFetches(r, ignored) })
	}
	return ways
}

// staleFetchesIgnored leaves the follower's LEO to the other rules: that it does not go back is a
// mistake of the catalogue, which would lose its name.
func staleFetchesIgnored(r *reference.Rules) {
	followerLEO := r.FollowerLEO
	ignoreFetches(r, func(_ *leader, f *peer, offset int64) bool { return offset < f.LEO })
	r.FollowerLEO = followerLEO
}

// ignoreFetches decides when a fetch is looked at first, and keeps the answer in Noted.
func ignoreFetches(r *reference.Rules, ignored func(s *leader, f *peer, offset int64) bool) {
	caughtUp, followerLEO, remember, joins := r.CaughtUp, r.FollowerLEO, r.Remember, r.Joins
	const yes, no = 1, 0
	r.CaughtUp = func(s *leader, i int, t, offset int64) int64 {
		f := &s.Replicas[i]
		if f.Noted = no; ignored(s, f, offset) {
			f.Noted = yes
			return f.LastCaughtUpTime
		}
		return caughtUp(s, i, t, offset)
	}
	r.FollowerLEO = func(s *leader, i int, offset int64) int64 {
		if s.Replicas[i].Noted == yes {
			return s.Replicas[i].LEO
		}
		return followerLEO(s, i, offset)
	}
	r.Remember = func(s *leader, i int, t, offset int64) {
		if s.Replicas[i].Noted == no {
			remember(s, i, t, offset)
		}
	}
	r.Joins = func(c *reference.Config, s *leader, i int, t int64) bool {
		return s.Replicas[i].Noted == no && joins(c, s, i, t)
	}
}

// wholeBatches: the high watermark stops only at the end of an APPEND.
func wholeBatches(r *reference.Rules) {
	r.Steps.Append = steplist.InsertAfter(r.Steps.Append, reference.GrowLog, reference.NoteAppend)
	bentWatermark(func(_ *reference.Config, s *leader, right int64) int64 {
		for _, batch := range slices.Backward(s.Appended) {
			if batch.End <= right {
				return batch.End
			}
		}
		return 0
	})(r)
}

// oneBehind: each time the high watermark becomes what it should have become the last time.
func oneBehind(r *reference.Rules) {
	highWatermark := r.HighWatermark
	r.HighWatermark = func(c *reference.Config, s *leader, t int64) int64 {
		before := s.Noted
		s.Noted = highWatermark(c, s, t)
		return before
	}
}

// earlierSizes: WRITES is about the ISR as the last APPEND found it, as this check did, or at
// the smallest that any check left it.
func earlierSizes() []edit {
	noted := func(r *reference.Rules) {
		r.JudgedISR = func(s *leader) int {
			if s.Noted == 0 {
				return len(s.Replicas) // no APPEND was refused yet
			}
			return int(s.Noted)
		}
	}
	return []edit{
		func(r *reference.Rules) {
			r.Steps.Append = steplist.Append(r.Steps.Append, reference.NoteISRSize)
			noted(r)
		},
		func(r *reference.Rules) {
			r.Steps.Status = steplist.Prepend(r.Steps.Status, reference.NoteISRSize)
			noted(r)
		},
		func(r *reference.Rules) {
			r.JudgedISR = func(s *leader) int {
				s.Noted = max(s.Noted, int64(len(s.Replicas)-s.ISRSize()))
				return len(s.Replicas) - int(s.Noted)
			}
		},
	}
}
