package mistakes

import (
	"slices"

	"isrgrade/reference/internal/steplist"
	reference "isrgrade/reference/isr"
)

// This file holds the decoys (wrong rules without a name; see decoys.go) that depend on earlier
// commands, or that ignore some fetches. They keep their history in the scratch fields State.Noted
// and Replica.Noted. A "check" is the step of STATUS that removes late followers.

// leaveHistories returns decoys that remove a follower only after it was late in several checks in
// a row, or that skip a check that comes too soon after the previous one.
func leaveHistories() []edit {
	var variants []edit
	for _, inARow := range []int64{2, 3} {
		for _, reset := range []bool{false, true} {
			variants = append(variants, wrapLeaves(func(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
				return heldInARow(&s.Replicas[i], leaves(c, s, i, t), inARow, reset)
			}))
		}
	}
	for _, period := range []func(c *reference.Config) int64{
		func(c *reference.Config) int64 { return c.LagMax / 2 },
		func(c *reference.Config) int64 { return c.LagMax },
	} {
		variants = append(variants, wrapLeaves(func(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
			if t != s.Noted && t-s.Noted < period(c) {
				return false
			}
			s.Noted = t
			return leaves(c, s, i, t)
		}))
	}
	return variants
}

// earlierClocks returns decoys that run the check with the time of an earlier command: the last
// APPEND or FETCH, the last STATUS, or the last command of any kind.
func earlierClocks() []edit {
	notes := func(steps *[]reference.Action) { *steps = steplist.Append(*steps, reference.NoteTime) }
	var variants []edit
	for _, note := range []edit{
		func(r *reference.Rules) { notes(&r.Steps.Append); notes(&r.Steps.Fetch) },
		func(r *reference.Rules) { notes(&r.Steps.Status) },
		func(r *reference.Rules) { notes(&r.Steps.Append); notes(&r.Steps.Fetch); notes(&r.Steps.Status) },
	} {
		variants = append(variants, func(r *reference.Rules) {
			note(r)
			wrapLeaves(func(leaves condition, c *reference.Config, s *leader, i int, _ int64) bool {
				return leaves(c, s, i, s.Noted)
			})(r)
		})
	}
	return variants
}

// silentSinceLastCheck removes followers that have not fetched since the previous check.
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

// joinHistories returns decoys in which a follower must meet the condition for joining the ISR in
// several fetches in a row.
func joinHistories() []edit {
	var variants []edit
	for _, inARow := range []int64{2, 3} {
		for _, reset := range []bool{false, true} {
			variants = append(variants, func(r *reference.Rules) {
				joins := r.Joins
				r.Joins = func(c *reference.Config, s *leader, i int, t int64) bool {
					return heldInARow(&s.Replicas[i], joins(c, s, i, t), inARow, reset)
				}
			})
		}
	}
	return variants
}

// joinPauses returns decoys that keep a removed follower out of the ISR for some time.
func joinPauses() []edit {
	var variants []edit
	for _, part := range []int64{1, 2} {
		variants = append(variants, func(r *reference.Rules) {
			wrapLeaves(func(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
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
	return variants
}

// heldInARow reports whether a condition has held the given number of times in a row,
// counting in f.Noted. If reset is set, the count restarts after each success.
func heldInARow(f *peer, holds bool, times int64, reset bool) bool {
	if !holds {
		f.Noted = 0
		return false
	}
	f.Noted++
	enough := f.Noted >= times
	if enough && reset {
		f.Noted = 0
	}
	return enough
}

// ignoredFetches returns decoys that discard some fetches as stale or invalid.
func ignoredFetches() []edit {
	variants := []edit{staleFetchesIgnored, func(r *reference.Rules) {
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
		variants = append(variants, func(r *reference.Rules) { ignoreFetches(r, ignored) })
	}
	return variants
}

// staleFetchesIgnored ignores a fetch whose offset is below the follower's LEO, except that it
// still updates that LEO. If it skipped the update too, this decoy would imitate the mistake
// follower-leo-never-back, and the diagnosis could no longer name that mistake.
func staleFetchesIgnored(r *reference.Rules) {
	followerLEO := r.FollowerLEO
	ignoreFetches(r, func(_ *leader, f *peer, offset int64) bool { return offset < f.LEO })
	r.FollowerLEO = followerLEO
}

// ignoreFetches makes the rules skip every fetch for which ignored returns true. It calls ignored
// in CaughtUp, the first step of a fetch, and stores the result in Replica.Noted for the later
// steps.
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

// wholeBatches rounds the high watermark down to the end of an APPEND.
func wholeBatches(r *reference.Rules) {
	r.Steps.Append = steplist.InsertAfter(r.Steps.Append, reference.GrowLog, reference.NoteAppend)
	wrapWatermark(func(_ *reference.Config, s *leader, right int64) int64 {
		for _, batch := range slices.Backward(s.Appended) {
			if batch.End <= right {
				return batch.End
			}
		}
		return 0
	})(r)
}

// oneBehind delays the high watermark by one update.
func oneBehind(r *reference.Rules) {
	highWatermark := r.HighWatermark
	r.HighWatermark = func(c *reference.Config, s *leader, t int64) int64 {
		before := s.Noted
		s.Noted = highWatermark(c, s, t)
		return before
	}
}

// earlierSizes returns decoys that compute the WRITES field from an outdated size of the ISR: its
// size at the last APPEND, its size before this check, or the smallest size that it had after any
// check.
func earlierSizes() []edit {
	noted := func(r *reference.Rules) {
		r.JudgedISR = func(s *leader) int {
			if s.Noted == 0 {
				return len(s.Replicas) // no size has been recorded yet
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
