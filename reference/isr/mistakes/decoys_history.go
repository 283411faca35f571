package mistakes

import (
	"slices"

	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// This file holds the decoys (wrong rules without a name; see decoys.go) that depend on earlier
// commands, or that ignore some fetches. They keep their history in the scratch fields State.Noted
// and Replica.Noted, to which each decoy gives its own meaning. A "check" is the step of STATUS that
// removes late followers.

// delayedRemovals returns decoys that remove a follower only after it was late in several checks in
// a row, or that skip a check that comes too soon after the previous one.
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

// staleCheckTimes returns decoys that run the check with the time of an earlier command: the last
// APPEND or FETCH, the last STATUS, or the last command of any kind. The step NoteTime stores that
// time in State.Noted.
func staleCheckTimes() []mutator {
	noteTime := func(steps []isr.Action) []isr.Action { return steplist.Append(steps, isr.NoteTime) }
	atUpdates := func(r *isr.Rules) { r.Steps.Append, r.Steps.Fetch = noteTime(r.Steps.Append), noteTime(r.Steps.Fetch) }
	atStatus := func(r *isr.Rules) { r.Steps.Status = noteTime(r.Steps.Status) }
	useNotedTime := wrapLeaves(func(leaves condition, c *isr.Config, s *isr.State, i int, _ int64) bool {
		return leaves(c, s, i, s.Noted)
	})
	return variantPer([][]mutator{{atUpdates}, {atStatus}, {atUpdates, atStatus}}, func(r *isr.Rules, notes []mutator) {
		for _, note := range notes {
			note(r)
		}
		useNotedTime(r)
	})
}

// removeIfSilent removes followers that have not fetched since the previous check. Replica.Noted
// says whether they have.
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
	return variantPer([]int64{1, 2}, func(r *isr.Rules, divisor int64) {
		noteRemovalTime(r)
		joins := r.Joins
		r.Joins = func(c *isr.Config, s *isr.State, i int, t int64) bool {
			return joins(c, s, i, t) && t-s.Replicas[i].Noted >= c.LagMax/divisor
		}
	})
}

// heldInARow reports whether a condition has held the given number of times in a row,
// counting in f.Noted. If reset is set, the count restarts after each success.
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
	variants := []mutator{staleFetchesIgnored, func(r *isr.Rules) { // an ignored fetch does not raise the HW either
		staleFetchesIgnored(r)
		r.Steps.Fetch = steplist.Replace(r.Steps.Fetch, isr.RaiseHW, isr.RaiseHWUnlessIgnored)
	}}
	ignoreIf := []func(s *isr.State, f *isr.Replica, offset int64) bool{
		func(_ *isr.State, f *isr.Replica, offset int64) bool { return f.Fetched && offset == f.LEO }, // repeats the last fetch
		func(_ *isr.State, f *isr.Replica, offset int64) bool { return f.Fetched && offset <= f.LEO }, // no progress since then
		func(_ *isr.State, f *isr.Replica, offset int64) bool { return offset <= f.LEO },              // no progress, or a first fetch from 0
		func(_ *isr.State, f *isr.Replica, offset int64) bool { return offset == f.LEO },              // a repeat, or a first fetch from 0
		func(_ *isr.State, f *isr.Replica, offset int64) bool { return f.InISR && offset == f.LEO },   // the same, for ISR members only
		func(s *isr.State, _ *isr.Replica, offset int64) bool { return offset < s.HW },                // below the HW
		func(_ *isr.State, f *isr.Replica, _ int64) bool { return !f.InISR },                          // from outside the ISR
	}
	return append(variants, variantPer(ignoreIf, ignoreFetches)...)
}

// staleFetchesIgnored ignores a fetch whose offset is below the follower's LEO, except that it
// still updates that LEO. If it skipped the update too, this decoy would imitate the mistake
// follower-leo-never-back, and the diagnosis could no longer name that mistake.
func staleFetchesIgnored(r *isr.Rules) {
	followerLEO := r.FollowerLEO
	ignoreFetches(r, func(_ *isr.State, f *isr.Replica, offset int64) bool { return offset < f.LEO })
	r.FollowerLEO = followerLEO
}

// ignoreFetches makes the rules skip every fetch for which ignored returns true. It calls ignored in
// CaughtUp, the first step of a fetch, and stores the result in Replica.Noted for the later steps.
// Of these, Remember stores lastFetchLeaderLEO and lastFetchTime.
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
		for _, batch := range slices.Backward(s.Appended) {
			if batch.End <= hw {
				return batch.End
			}
		}
		return 0
	})(r)
}

// hwOneUpdateLate delays the high watermark by one update. State.Noted holds the pending value.
func hwOneUpdateLate(r *isr.Rules) {
	highWatermark := r.HighWatermark
	r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
		previous := s.Noted
		s.Noted = highWatermark(c, s, t)
		return previous
	}
}

// staleISRSizes returns decoys that compute the WRITES field from an outdated size of the ISR: its
// size at the last APPEND, its size before this check, or the smallest size that it had after any
// check. Rules.JudgedISR returns the size that is used, and the step NoteISRSize stores the current
// size in State.Noted.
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
