package mistakes

import (
	"isrgrade/reference"
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// This file holds the decoys that depend on earlier commands, or that ignore some fetches. They keep their history in
// the scratch fields State.Noted and Replica.Noted, to which each decoy gives its own meaning. A "check" is the step of
// STATUS that removes late followers.

// delayedRemovals returns decoys that remove a follower only after it was late at several STATUS commands in a row, or
// that remove no follower at a STATUS that comes too soon after the previous check for late followers.
func delayedRemovals() []mutator {
	var variants []mutator
	for _, inARow := range []int64{2, 3} {
		for _, reset := range []bool{false, true} {
			variants = append(variants, wrapLeaves(func(leaves condition, c *isr.Config, s *isr.State, i int, t int64) bool {
				return heldInARow(&s.Replicas[i], leaves(c, s, i, t), inARow, reset)
			}))
		}
	}
	for _, period := range []func(c *isr.Config) int64{
		func(c *isr.Config) int64 { return c.LagMax / 2 },
		func(c *isr.Config) int64 { return c.LagMax },
	} {
		variants = append(variants, wrapLeaves(func(leaves condition, c *isr.Config, s *isr.State, i int, t int64) bool {
			lastCheckTime := &s.Noted
			if t != *lastCheckTime && t-*lastCheckTime < period(c) {
				return false
			}
			*lastCheckTime = t
			return leaves(c, s, i, t)
		}))
	}
	return variants
}

// staleCheckTimes returns decoys in which STATUS decides which followers are late by the time of an earlier command
// instead of its own: the last APPEND or FETCH, the last STATUS, or the last command of any kind. The step NoteTime
// stores that time in State.Noted.
func staleCheckTimes() []mutator {
	noteTime := func(steps []isr.Action) []isr.Action { return steplist.Append(steps, isr.NoteTime) }
	atUpdates := func(r *isr.Rules) { r.Steps.Append, r.Steps.Fetch = noteTime(r.Steps.Append), noteTime(r.Steps.Fetch) }
	atStatus := func(r *isr.Rules) { r.Steps.Status = noteTime(r.Steps.Status) }
	useNotedTime := wrapLeaves(func(leaves condition, c *isr.Config, s *isr.State, i int, _ int64) bool {
		return leaves(c, s, i, s.Noted)
	})
	choices := [][]mutator{{atUpdates}, {atStatus}, {atUpdates, atStatus}}
	return reference.VariantPer(choices, func(r *isr.Rules, notes []mutator) {
		for _, note := range notes {
			note(r)
		}
		useNotedTime(r)
	})
}

// removeIfSilent is a decoy in which STATUS removes the followers that have not fetched since the previous STATUS. It
// records in the scratch field Replica.Noted whether a follower has fetched.
func removeIfSilent(r *isr.Rules) {
	const fetched, silent = 1, 0
	remember := r.Remember
	r.Remember = func(s *isr.State, i int, t, offset int64) {
		s.Replicas[i].Noted = fetched
		remember(s, i, t, offset)
	}
	r.Leaves = func(_ *isr.Config, s *isr.State, i int, _ int64) bool {
		remove := i != isr.Leader && s.Replicas[i].Noted == silent
		s.Replicas[i].Noted = silent
		return remove
	}
}

// joinsAfterSeveralFetches returns decoys in which a follower must meet the condition for joining
// the ISR in several fetches in a row.
func joinsAfterSeveralFetches() []mutator {
	var variants []mutator
	for _, inARow := range []int64{2, 3} {
		for _, reset := range []bool{false, true} {
			variants = append(variants, wrapJoins(func(joins condition, c *isr.Config, s *isr.State, i int, t int64) bool {
				return heldInARow(&s.Replicas[i], joins(c, s, i, t), inARow, reset)
			}))
		}
	}
	return variants
}

// joinsAfterCooldown returns decoys that keep a removed follower out of the ISR for LAG_MAX, or for
// half as long. Replica.Noted holds the time of its removal.
func joinsAfterCooldown() []mutator {
	noteRemovalTime := wrapLeaves(func(leaves condition, c *isr.Config, s *isr.State, i int, t int64) bool {
		late := leaves(c, s, i, t)
		if late {
			s.Replicas[i].Noted = t
		}
		return late
	})
	return reference.VariantPer([]int64{1, 2}, func(r *isr.Rules, divisor int64) {
		noteRemovalTime(r)
		joins := r.Joins
		r.Joins = func(c *isr.Config, s *isr.State, i int, t int64) bool {
			return joins(c, s, i, t) && t-s.Replicas[i].Noted >= c.LagMax/divisor
		}
	})
}

// heldInARow reports whether a condition on follower f has now held at least the given number of times in a row. holds
// is the condition's current value, and the scratch field f.Noted keeps the count. If reset is set, the count restarts
// whenever heldInARow returns true.
func heldInARow(f *isr.Replica, holds bool, times int64, reset bool) bool {
	count := &f.Noted
	if !holds {
		*count = 0
		return false
	}
	*count++
	enough := *count >= times
	if enough && reset {
		*count = 0
	}
	return enough
}

// ignoredFetches returns decoys that discard some fetches as stale or invalid.
func ignoredFetches() []mutator {
	variants := []mutator{staleFetchesIgnored, func(r *isr.Rules) { // in this variant, an ignored fetch also skips raising the HW
		staleFetchesIgnored(r)
		r.Steps.Fetch = steplist.Replace(r.Steps.Fetch, isr.RaiseHW, isr.RaiseHWUnlessIgnored)
	}}
	ignoreIf := []func(s *isr.State, f *isr.Replica, offset int64) bool{
		// Ignore a fetch that repeats the offset of the follower's last fetch.
		func(_ *isr.State, f *isr.Replica, offset int64) bool { return f.Fetched && offset == f.LEO },
		// Ignore a fetch whose offset is not above that of the follower's last fetch.
		func(_ *isr.State, f *isr.Replica, offset int64) bool { return f.Fetched && offset <= f.LEO },
		// Ignore a fetch whose offset is not above the follower's LEO. That includes a first fetch from offset 0.
		func(_ *isr.State, f *isr.Replica, offset int64) bool { return offset <= f.LEO },
		// Ignore a fetch whose offset equals the follower's LEO. That includes a first fetch from offset 0.
		func(_ *isr.State, f *isr.Replica, offset int64) bool { return offset == f.LEO },
		// Ignore a fetch whose offset equals the follower's LEO, but only if the follower is in the ISR.
		func(_ *isr.State, f *isr.Replica, offset int64) bool { return f.InISR && offset == f.LEO },
		func(s *isr.State, _ *isr.Replica, offset int64) bool { return offset < s.HW },
		func(_ *isr.State, f *isr.Replica, _ int64) bool { return !f.InISR },
	}
	return append(variants, reference.VariantPer(ignoreIf, ignoreFetches)...)
}

// staleFetchesIgnored ignores a fetch whose offset is below the follower's LEO, except that it
// still updates that LEO. If it skipped the update too, this decoy would imitate the mistake
// follower-leo-never-back, and the diagnosis could no longer name that mistake.
func staleFetchesIgnored(r *isr.Rules) {
	followerLEO := r.FollowerLEO
	ignoreFetches(r, func(_ *isr.State, f *isr.Replica, offset int64) bool { return offset < f.LEO })
	r.FollowerLEO = followerLEO
}

// ignoreFetches makes the rules skip every fetch for which ignored returns true. It calls ignored in Rules.CaughtUp,
// the first rule that a FETCH runs, and stores the result in the scratch field Replica.Noted. The later rules
// (FollowerLEO, Remember and Joins) read that field, and change nothing if the fetch is skipped.
func ignoreFetches(r *isr.Rules, ignored func(s *isr.State, f *isr.Replica, offset int64) bool) {
	caughtUp, followerLEO, remember, joins := r.CaughtUp, r.FollowerLEO, r.Remember, r.Joins
	const accepted, skipped = 0, 1
	r.CaughtUp = func(s *isr.State, i int, t, offset int64) int64 {
		f := &s.Replicas[i]
		if ignored(s, f, offset) {
			f.Noted = skipped
			return f.LastCaughtUpTime
		}
		f.Noted = accepted
		return caughtUp(s, i, t, offset)
	}
	r.FollowerLEO = func(s *isr.State, i int, offset int64) int64 {
		if s.Replicas[i].Noted == skipped {
			return s.Replicas[i].LEO
		}
		return followerLEO(s, i, offset)
	}
	r.Remember = func(s *isr.State, i int, t, offset int64) {
		if s.Replicas[i].Noted == accepted {
			remember(s, i, t, offset)
		}
	}
	r.Joins = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		return s.Replicas[i].Noted == accepted && joins(c, s, i, t)
	}
}

// hwAtBatchEnd rounds the high watermark down to the end of an APPEND.
func hwAtBatchEnd(r *isr.Rules) {
	r.Steps.Append = steplist.InsertAfter(r.Steps.Append, isr.GrowLog, isr.NoteAppend) // fills s.Appended
	wrapWatermark(func(_ *isr.Config, s *isr.State, hw int64) int64 {
		return s.LastBatchUpTo(hw).End
	})(r)
}

// hwOneUpdateLate is a decoy in which each update of the high watermark uses the value that the previous update
// computed. The scratch field State.Noted holds that value.
func hwOneUpdateLate(r *isr.Rules) {
	highWatermark := r.HighWatermark
	r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
		previous := s.Noted
		s.Noted = highWatermark(c, s, t)
		return previous
	}
}

// staleISRSizes returns decoys that compute the WRITES field from an outdated size of the ISR: its size at the last
// APPEND, its size before this STATUS removed late followers, or the smallest size that it had at any STATUS.
// Rules.JudgedISR returns the size that is used, and the step NoteISRSize stores the current size in State.Noted.
func staleISRSizes() []mutator {
	useNotedSize := func(r *isr.Rules) {
		r.JudgedISR = func(s *isr.State) int {
			if s.Noted == 0 {
				return len(s.Replicas) // no size has been recorded yet
			}
			return int(s.Noted)
		}
	}
	return []mutator{
		func(r *isr.Rules) {
			r.Steps.Append = steplist.Append(r.Steps.Append, isr.NoteISRSize)
			useNotedSize(r)
		},
		func(r *isr.Rules) {
			r.Steps.Status = steplist.Prepend(r.Steps.Status, isr.NoteISRSize)
			useNotedSize(r)
		},
		func(r *isr.Rules) {
			r.JudgedISR = func(s *isr.State) int {
				maxOutsideISR := &s.Noted
				*maxOutsideISR = max(*maxOutsideISR, int64(len(s.Replicas)-s.ISRSize()))
				return len(s.Replicas) - int(*maxOutsideISR)
			}
		},
	}
}
