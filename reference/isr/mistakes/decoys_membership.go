package mistakes

import (
	"isrgrade/reference"
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// This file holds the decoys for leaving and joining the ISR. A "check" is the step of STATUS that removes late
// followers. The decoys' constants are arbitrary. Some keep extra state in the scratch fields State.Noted and
// Replica.Noted, or add the step NoteAppend, which records each APPEND in State.Appended.

// wrongLagLimits returns decoys that vary the timestamp from which a follower's lag is measured, and
// the limit that the lag is compared with.
func wrongLagLimits() []mutator {
	midway := func(f *isr.Replica) int64 { return f.LastCaughtUpTime + (f.LastFetchTime-f.LastCaughtUpTime)/2 }
	limits := []func(c *isr.Config, s *isr.State, i int) int64{
		func(c *isr.Config, _ *isr.State, _ int) int64 { return c.LagMax },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return c.LagMax / 2 },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return c.LagMax + c.LagMax/3 },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return c.LagMax + c.LagMax/2 },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return 2 * c.LagMax },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return 3 * c.LagMax },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return c.LagMax + 1 },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return c.LagMax - 1 },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return c.LagMax - c.LagMax/10 },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return max(c.LagMax, 100) },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return max(c.LagMax, 1000) },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return min(c.LagMax, 400) },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return min(c.LagMax, 1000) },
		func(c *isr.Config, _ *isr.State, i int) int64 { return c.LagMax + int64(i) },
		func(c *isr.Config, s *isr.State, _ int) int64 { return c.LagMax * int64(s.ISRSize()-1) },
		func(c *isr.Config, _ *isr.State, _ int) int64 { return c.LagMax * int64(c.MinISR) },
	}
	var variants []mutator
	for _, since := range []timestamp{lastCaughtUpTime, lastFetchTime, midway} {
		for _, limit := range limits {
			variants = append(variants, func(r *isr.Rules) {
				r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
					return i != isr.Leader && t-since(&s.Replicas[i]) > limit(c, s, i)
				}
			})
		}
	}
	return variants
}

// markCaughtUpIfAtLogEnd is a decoy in which STATUS sets lastCaughtUpTime to the current time for every follower in the
// ISR that has the leader's LEO. It does so only after deciding whether the follower leaves. If it did so first, it
// would behave like the mistake equal-leo-exempt, and the diagnosis could no longer name that mistake.
func markCaughtUpIfAtLogEnd(leaves condition, c *isr.Config, s *isr.State, i int, t int64) bool {
	late := leaves(c, s, i, t)
	if i != isr.Leader && recordsBehind(s, i) == 0 {
		s.Replicas[i].LastCaughtUpTime = t
	}
	return late
}

// mixedLagMeasures returns decoys that combine the elapsed time and the number of missing records
// into one measure of lag.
func mixedLagMeasures() []mutator {
	var variants []mutator
	for _, measure := range []func(age, behind int64) int64{
		func(age, behind int64) int64 { return age + behind },
		func(age, behind int64) int64 { return age + 10*behind },
		func(age, behind int64) int64 { return age - behind },
		func(age, behind int64) int64 { return age * min(behind, 1) },
		func(age, behind int64) int64 { return min(age, behind) },
	} {
		for _, since := range []timestamp{lastCaughtUpTime, lastFetchTime} {
			variants = append(variants, func(r *isr.Rules) {
				r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
					f := &s.Replicas[i]
					return i != isr.Leader && measure(t-since(f), s.LeaderLEO()-f.LEO) > c.LagMax
				}
			})
		}
	}
	return variants
}

// wrongLagClocks returns decoys that vary when a follower's lag starts to count, or when the limit
// expires.
func wrongLagClocks() []mutator {
	const usePreviousFetch = true
	return []mutator{
		func(r *isr.Rules) { r.Leaves = lateSinceFirstMissedAppend(r, !usePreviousFetch) },
		func(r *isr.Rules) { r.Leaves = lateSinceFirstMissedAppend(r, usePreviousFetch) },
		lagByStopwatch,
		func(r *isr.Rules) { r.Leaves = lateBySharedClock(maxCaughtUpTime) },
		func(r *isr.Rules) { r.Leaves = lateBySharedClock(minCaughtUpTime) },
		func(r *isr.Rules) { // a follower only becomes late at a time that is a multiple of LAG_MAX/2
			r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
				half := max(c.LagMax/2, 1)
				return i != isr.Leader && t/half > (s.Replicas[i].LastCaughtUpTime+c.LagMax)/half
			}
		},
		func(r *isr.Rules) { // lag counts from the last APPEND, if that is later than lastCaughtUpTime
			r.Steps.Append = steplist.InsertAfter(r.Steps.Append, isr.GrowLog, isr.NoteTime) // stores the time in s.Noted
			r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
				f := &s.Replicas[i]
				return i != isr.Leader && f.LEO < s.LeaderLEO() && t-max(s.Noted, f.LastCaughtUpTime) > c.LagMax
			}
		},
	}
}

// lateBySharedClock returns a Leaves rule that measures the lag of all followers from the same time, which clock
// returns, instead of from each follower's own lastCaughtUpTime.
func lateBySharedClock(clock func(s *isr.State) int64) condition {
	return func(c *isr.Config, s *isr.State, i int, t int64) bool {
		return i != isr.Leader && t-clock(s) > c.LagMax
	}
}

func maxCaughtUpTime(s *isr.State) int64 {
	latest := int64(0)
	for i := isr.Leader + 1; i < len(s.Replicas); i++ {
		latest = max(latest, s.Replicas[i].LastCaughtUpTime)
	}
	return latest
}

func minCaughtUpTime(s *isr.State) int64 {
	oldest := maxCaughtUpTime(s)
	for i := isr.Leader + 1; i < len(s.Replicas); i++ {
		oldest = min(oldest, s.Replicas[i].LastCaughtUpTime)
	}
	return oldest
}

// lateSinceFirstMissedAppend returns a Leaves rule that measures lag from the first APPEND after
// the follower was last caught up. To find that APPEND, it wraps r.CaughtUp to store in
// Replica.Noted the offset at which the follower was last caught up. If usePreviousFetch is set,
// reaching lastFetchLeaderLEO also counts as being caught up.
func lateSinceFirstMissedAppend(r *isr.Rules, usePreviousFetch bool) condition {
	r.Steps.Append = steplist.InsertAfter(r.Steps.Append, isr.GrowLog, isr.NoteAppend)
	caughtUp := r.CaughtUp
	r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
		f := &s.Replicas[follower]
		if offset >= s.LeaderLEO() || usePreviousFetch && offset >= f.LastFetchLeaderLEO {
			f.Noted = max(f.Noted, offset)
		}
		return caughtUp(s, follower, t, offset)
	}
	return func(c *isr.Config, s *isr.State, i int, t int64) bool {
		batch, found := s.FirstBatchAfter(s.Replicas[i].Noted)
		return i != isr.Leader && found && t-batch.Time > c.LagMax
	}
}

// lagByStopwatch measures lag with a clock that starts when a follower falls behind, through an
// APPEND or a fetch of a lower offset. Only a fetch at the end of the log stops the clock. Each
// fetch sets Replica.Noted to 0 if it stops the clock, and otherwise to the clock's start time plus
// 1.
func lagByStopwatch(r *isr.Rules) {
	r.Steps.Append = steplist.InsertAfter(r.Steps.Append, isr.GrowLog, isr.NoteAppend)
	startTime := func(s *isr.State, f *isr.Replica, now int64) int64 {
		if f.Noted > 0 {
			return f.Noted - 1
		}
		if batch, found := s.FirstBatchAfter(f.LEO); found {
			return batch.Time
		}
		return now
	}
	caughtUp := r.CaughtUp
	r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
		f := &s.Replicas[follower]
		if offset >= s.LeaderLEO() {
			f.Noted = 0
		} else {
			f.Noted = startTime(s, f, t) + 1
		}
		return caughtUp(s, follower, t, offset)
	}
	r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		return i != isr.Leader && t-startTime(s, &s.Replicas[i], t) > c.LagMax
	}
}

// conditionalRemovals returns decoys that remove a late follower only if a further condition holds.
func conditionalRemovals() []mutator {
	var variants []mutator
	for _, holds := range conditions() {
		variants = append(variants, wrapLeaves(func(leaves condition, c *isr.Config, s *isr.State, i int, t int64) bool {
			return leaves(c, s, i, t) && holds(c, s, i, t)
		}))
	}
	return append(variants, wrapLeaves(unlessPrecededByLate), wrapLeaves(allIfAnyIsLate), wrapLeaves(onlyIfAnotherStays), wrapLeaves(markCaughtUpIfAtLogEnd))
}

// extraRemovals returns decoys that also remove a follower that is not late but meets some other condition. Although
// they wrap Rules.Leaves, the function decoys lists them as replacing it, so that the diagnosis does not combine them
// with a mistake that replaces that rule. Otherwise they would supply the removals that a mistake such as never-shrinks
// omits, and so hide that mistake.
func extraRemovals() []mutator {
	var variants []mutator
	for _, holds := range append(conditions(), furtherBehindThan(5, 100, 1000, 4000)...) {
		variants = append(variants, wrapLeaves(func(leaves condition, c *isr.Config, s *isr.State, i int, t int64) bool {
			return leaves(c, s, i, t) || i != isr.Leader && holds(c, s, i, t)
		}))
	}
	return variants
}

// wrapLeaves returns a variant that replaces Rules.Leaves with wrapper, which receives the old rule.
func wrapLeaves(wrapper func(leaves condition, c *isr.Config, s *isr.State, i int, t int64) bool) mutator {
	return func(r *isr.Rules) {
		leaves := r.Leaves
		r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool { return wrapper(leaves, c, s, i, t) }
	}
}

// unlessPrecededByLate keeps a late follower in the ISR if another follower that precedes it in REPLICAS is at least as
// late.
func unlessPrecededByLate(leaves condition, c *isr.Config, s *isr.State, i int, t int64) bool {
	for k := range i {
		if k != isr.Leader && s.Replicas[k].LastCaughtUpTime <= s.Replicas[i].LastCaughtUpTime && leaves(c, s, k, t) {
			return false
		}
	}
	return leaves(c, s, i, t)
}

// allIfAnyIsLate removes all followers as soon as one member of the ISR is late.
func allIfAnyIsLate(leaves condition, c *isr.Config, s *isr.State, i int, t int64) bool {
	for k := range s.Replicas {
		if s.Replicas[k].InISR && leaves(c, s, k, t) {
			return i != isr.Leader
		}
	}
	return false
}

// onlyIfAnotherStays removes a late follower only if another follower stays in the ISR.
func onlyIfAnotherStays(leaves condition, c *isr.Config, s *isr.State, i int, t int64) bool {
	for k := isr.Leader + 1; k < len(s.Replicas); k++ {
		if k != i && s.Replicas[k].InISR && !leaves(c, s, k, t) {
			return leaves(c, s, i, t)
		}
	}
	return false
}

// wrongJoinThresholds returns decoys that vary the offset that a follower must reach to join the
// ISR.
func wrongJoinThresholds() []mutator {
	variants := reference.VariantPer(thresholds(), func(r *isr.Rules, minLEO threshold) {
		r.Joins = func(_ *isr.Config, s *isr.State, i int, _ int64) bool {
			return s.Replicas[i].LEO >= minLEO(s, &s.Replicas[i])
		}
	})
	return append(variants, joinUnlessLate)
}

// joinUnlessLate is a decoy that lets a fetching follower join the ISR, whatever its LEO, unless a STATUS at that time
// would remove it as late.
func joinUnlessLate(r *isr.Rules) {
	r.Joins = func(c *isr.Config, s *isr.State, i int, t int64) bool { return !r.Leaves(c, s, i, t) }
}

// conditionalJoins returns decoys that admit a follower to the ISR only if a further condition
// holds.
func conditionalJoins() []mutator {
	var variants []mutator
	for _, holds := range conditions() {
		variants = append(variants, wrapJoins(func(joins condition, c *isr.Config, s *isr.State, i int, t int64) bool {
			return joins(c, s, i, t) && holds(c, s, i, t)
		}))
	}
	return variants
}

// extraJoins returns decoys that also admit a follower that fails the rule for joining but meets some other condition.
// Although they wrap Rules.Joins, the function decoys lists them as replacing it, so that the diagnosis does not
// combine them with a mistake that replaces that rule; see extraRemovals.
func extraJoins() []mutator {
	var variants []mutator
	for _, holds := range conditions() {
		variants = append(variants, wrapJoins(func(joins condition, c *isr.Config, s *isr.State, i int, t int64) bool {
			return joins(c, s, i, t) || holds(c, s, i, t)
		}))
	}
	return variants
}

// wrapJoins is like wrapLeaves, for Rules.Joins.
func wrapJoins(wrapper func(joins condition, c *isr.Config, s *isr.State, i int, t int64) bool) mutator {
	return func(r *isr.Rules) {
		joins := r.Joins
		r.Joins = func(c *isr.Config, s *isr.State, i int, t int64) bool { return wrapper(joins, c, s, i, t) }
	}
}
