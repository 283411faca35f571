package mistakes

import (
	"slices"

	"isrgrade/reference/internal/steplist"
	reference "isrgrade/reference/isr"
)

// This file holds the decoys (wrong rules without a name; see decoys.go) for leaving and joining
// the ISR. A "check" is the step of STATUS that removes late followers.

// otherLimits returns decoys that vary the timestamp from which a follower's lag is measured, and
// the limit that the lag is compared with.
func otherLimits() []edit {
	since := []func(f *peer) int64{
		func(f *peer) int64 { return f.LastCaughtUpTime },
		func(f *peer) int64 { return f.LastFetchTime },
		func(f *peer) int64 { return f.LastCaughtUpTime + (f.LastFetchTime-f.LastCaughtUpTime)/2 },
	}
	limits := []func(c *reference.Config, s *leader, i int) int64{
		func(c *reference.Config, _ *leader, _ int) int64 { return c.LagMax },
		func(c *reference.Config, _ *leader, _ int) int64 { return c.LagMax / 2 },
		func(c *reference.Config, _ *leader, _ int) int64 { return c.LagMax + c.LagMax/3 },
		func(c *reference.Config, _ *leader, _ int) int64 { return c.LagMax + c.LagMax/2 },
		func(c *reference.Config, _ *leader, _ int) int64 { return 2 * c.LagMax },
		func(c *reference.Config, _ *leader, _ int) int64 { return 3 * c.LagMax },
		func(c *reference.Config, _ *leader, _ int) int64 { return c.LagMax + 1 },
		func(c *reference.Config, _ *leader, _ int) int64 { return c.LagMax - 1 },
		func(c *reference.Config, _ *leader, _ int) int64 { return c.LagMax - c.LagMax/10 },
		func(c *reference.Config, _ *leader, _ int) int64 { return max(c.LagMax, 100) },
		func(c *reference.Config, _ *leader, _ int) int64 { return max(c.LagMax, 1000) },
		func(c *reference.Config, _ *leader, _ int) int64 { return min(c.LagMax, 400) },
		func(c *reference.Config, _ *leader, _ int) int64 { return min(c.LagMax, 1000) },
		func(c *reference.Config, _ *leader, i int) int64 { return c.LagMax + int64(i) },
		func(c *reference.Config, s *leader, _ int) int64 { return c.LagMax * int64(s.ISRSize()-1) },
		func(c *reference.Config, _ *leader, _ int) int64 { return c.LagMax * int64(c.MinISR) },
	}
	var variants []edit
	for _, from := range since {
		for _, limit := range limits {
			variants = append(variants, func(r *reference.Rules) {
				r.Leaves = func(c *reference.Config, s *leader, i int, t int64) bool {
					return i != reference.Leader && t-from(&s.Replicas[i]) > limit(c, s, i)
				}
			})
		}
	}
	return variants
}

// levelRenewed makes the check set lastCaughtUpTime to the current time for every follower that has
// the leader's LEO. It does so only after deciding whether the follower leaves. In the other order,
// this decoy would imitate the mistake equal-leo-exempt, and the diagnosis could no longer name
// that mistake.
func levelRenewed(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
	left := leaves(c, s, i, t)
	if i != reference.Leader && recordsBehind(s, i) == 0 {
		s.Replicas[i].LastCaughtUpTime = t
	}
	return left
}

// otherMeasures returns decoys that combine the elapsed time and the number of missing records into
// one measure of lag.
func otherMeasures() []edit {
	var variants []edit
	for _, measure := range []func(age, behind int64) int64{
		func(age, behind int64) int64 { return age + behind },
		func(age, behind int64) int64 { return age + 10*behind },
		func(age, behind int64) int64 { return age - behind },
		func(age, behind int64) int64 { return age * min(behind, 1) },
		func(age, behind int64) int64 { return min(age, behind) },
	} {
		for _, since := range []func(f *peer) int64{
			func(f *peer) int64 { return f.LastCaughtUpTime },
			func(f *peer) int64 { return f.LastFetchTime },
		} {
			variants = append(variants, func(r *reference.Rules) {
				r.Leaves = func(c *reference.Config, s *leader, i int, t int64) bool {
					f := &s.Replicas[i]
					return i != reference.Leader && measure(t-since(f), s.LeaderLEO()-f.LEO) > c.LagMax
				}
			})
		}
	}
	return variants
}

// otherClocks returns decoys that vary when a follower's lag starts to count, or when the limit
// expires.
func otherClocks() []edit {
	return []edit{
		func(r *reference.Rules) { r.Leaves = behindSince(r, false) },
		func(r *reference.Rules) { r.Leaves = behindSince(r, true) },
		stopwatch,
		func(r *reference.Rules) { r.Leaves = lateByOneClock(latestCredit) },
		func(r *reference.Rules) { r.Leaves = lateByOneClock(oldestCredit) },
		func(r *reference.Rules) { // expiry is rounded up to a multiple of half the limit
			r.Leaves = func(c *reference.Config, s *leader, i int, t int64) bool {
				half := max(c.LagMax/2, 1)
				return i != reference.Leader && t/half > (s.Replicas[i].LastCaughtUpTime+c.LagMax)/half
			}
		},
		func(r *reference.Rules) { // lag counts from the last APPEND at the earliest
			r.Steps.Append = steplist.InsertAfter(r.Steps.Append, reference.GrowLog, reference.NoteTime)
			r.Leaves = func(c *reference.Config, s *leader, i int, t int64) bool {
				f := &s.Replicas[i]
				return i != reference.Leader && f.LEO < s.LeaderLEO() && t-max(s.Noted, f.LastCaughtUpTime) > c.LagMax
			}
		},
	}
}

// lateByOneClock uses one lastCaughtUpTime for all followers.
func lateByOneClock(clock func(s *leader) int64) condition {
	return func(c *reference.Config, s *leader, i int, t int64) bool {
		return i != reference.Leader && t-clock(s) > c.LagMax
	}
}

func latestCredit(s *leader) int64 {
	latest := int64(0)
	for i := reference.Leader + 1; i < len(s.Replicas); i++ {
		latest = max(latest, s.Replicas[i].LastCaughtUpTime)
	}
	return latest
}

func oldestCredit(s *leader) int64 {
	oldest := latestCredit(s)
	for i := reference.Leader + 1; i < len(s.Replicas); i++ {
		oldest = min(oldest, s.Replicas[i].LastCaughtUpTime)
	}
	return oldest
}

// behindSince returns a Leaves rule that measures lag from the first APPEND after the follower was
// last caught up. To find that APPEND, it wraps r.CaughtUp to store in Replica.Noted the offset at
// which the follower was last caught up. If byFetch is set, reaching lastFetchLeaderLEO also counts
// as being caught up.
func behindSince(r *reference.Rules, byFetch bool) condition {
	r.Steps.Append = steplist.InsertAfter(r.Steps.Append, reference.GrowLog, reference.NoteAppend)
	caughtUp := r.CaughtUp
	r.CaughtUp = func(s *leader, follower int, t, offset int64) int64 {
		f := &s.Replicas[follower]
		if offset >= s.LeaderLEO() || byFetch && offset >= f.LastFetchLeaderLEO {
			f.Noted = max(f.Noted, offset)
		}
		return caughtUp(s, follower, t, offset)
	}
	return func(c *reference.Config, s *leader, i int, t int64) bool {
		for _, batch := range s.Appended {
			if i != reference.Leader && batch.End > s.Replicas[i].Noted {
				return t-batch.Time > c.LagMax
			}
		}
		return false
	}
}

// stopwatch measures lag with a clock that starts when a follower falls behind, through an APPEND
// or a fetch of a lower offset. Only a fetch at the end of the log stops the clock. Each fetch sets
// Replica.Noted to 0 if it stops the clock, and otherwise to the clock's start time plus 1.
func stopwatch(r *reference.Rules) {
	r.Steps.Append = steplist.InsertAfter(r.Steps.Append, reference.GrowLog, reference.NoteAppend)
	started := func(s *leader, f *peer, now int64) int64 {
		if f.Noted > 0 {
			return f.Noted - 1
		}
		if at := slices.IndexFunc(s.Appended, func(b reference.Batch) bool { return b.End > f.LEO }); at >= 0 {
			return s.Appended[at].Time
		}
		return now
	}
	caughtUp := r.CaughtUp
	r.CaughtUp = func(s *leader, follower int, t, offset int64) int64 {
		f := &s.Replicas[follower]
		if f.Noted = started(s, f, t) + 1; offset >= s.LeaderLEO() {
			f.Noted = 0
		}
		return caughtUp(s, follower, t, offset)
	}
	r.Leaves = func(c *reference.Config, s *leader, i int, t int64) bool {
		return i != reference.Leader && t-started(s, &s.Replicas[i], t) > c.LagMax
	}
}

// condition is a predicate on replica i at time t. It has the signature of Rules.Leaves and
// Rules.Joins.
type condition func(c *reference.Config, s *leader, i int, t int64) bool

// leaveConditions returns decoys that remove a late follower only if a further condition holds.
func leaveConditions() []edit {
	var variants []edit
	for _, holds := range conditions() {
		variants = append(variants, wrapLeaves(func(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
			return leaves(c, s, i, t) && holds(c, s, i, t)
		}))
	}
	return append(variants, wrapLeaves(latestFirst), wrapLeaves(allTogether), wrapLeaves(ifAnotherStays), wrapLeaves(levelRenewed))
}

// furtherLeavers returns decoys that also remove a follower that is not late but meets some other
// condition. Although they wrap the rule, they are not marked with Bends, so they cannot be
// combined with a mistake that replaces the rule. Combined with a mistake that never removes a
// follower, they would hide that mistake.
func furtherLeavers() []edit {
	var variants []edit
	for _, holds := range append(conditions(), furtherBehindThan(5, 100, 1000, 4000)...) {
		variants = append(variants, wrapLeaves(func(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
			return leaves(c, s, i, t) || i != reference.Leader && holds(c, s, i, t)
		}))
	}
	return variants
}

func wrapLeaves(wrapper func(leaves condition, c *reference.Config, s *leader, i int, t int64) bool) edit {
	return func(r *reference.Rules) {
		leaves := r.Leaves
		r.Leaves = func(c *reference.Config, s *leader, i int, t int64) bool { return wrapper(leaves, c, s, i, t) }
	}
}

func latestFirst(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
	for k := range i {
		if k != reference.Leader && s.Replicas[k].LastCaughtUpTime <= s.Replicas[i].LastCaughtUpTime && leaves(c, s, k, t) {
			return false
		}
	}
	return leaves(c, s, i, t)
}

func allTogether(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
	for k := range s.Replicas {
		if s.Replicas[k].InISR && leaves(c, s, k, t) {
			return i != reference.Leader
		}
	}
	return false
}

func ifAnotherStays(leaves condition, c *reference.Config, s *leader, i int, t int64) bool {
	for k := reference.Leader + 1; k < len(s.Replicas); k++ {
		if k != i && s.Replicas[k].InISR && !leaves(c, s, k, t) {
			return leaves(c, s, i, t)
		}
	}
	return false
}

// otherJoins returns decoys that vary the offset that a follower must reach to join the ISR.
func otherJoins() []edit {
	var variants []edit
	for _, from := range thresholds() {
		variants = append(variants, func(r *reference.Rules) {
			r.Joins = func(_ *reference.Config, s *leader, i int, _ int64) bool {
				return s.Replicas[i].LEO >= from(s, &s.Replicas[i])
			}
		})
	}
	return append(variants, oneTestForBoth)
}

// oneTestForBoth admits any follower that the check would not remove.
func oneTestForBoth(r *reference.Rules) {
	r.Joins = func(c *reference.Config, s *leader, i int, t int64) bool { return !r.Leaves(c, s, i, t) }
}

// joinConditions returns decoys that admit a follower to the ISR only if a further condition holds.
func joinConditions() []edit {
	return wrapJoins(func(joins, holds condition, c *reference.Config, s *leader, i int, t int64) bool {
		return joins(c, s, i, t) && holds(c, s, i, t)
	})
}

// furtherJoiners returns decoys that also admit a follower that fails the rule for joining but
// meets some other condition. As with furtherLeavers, they are not marked with Bends.
func furtherJoiners() []edit {
	return wrapJoins(func(joins, holds condition, c *reference.Config, s *leader, i int, t int64) bool {
		return joins(c, s, i, t) || holds(c, s, i, t)
	})
}

func wrapJoins(wrapper func(joins, holds condition, c *reference.Config, s *leader, i int, t int64) bool) []edit {
	var variants []edit
	for _, holds := range conditions() {
		variants = append(variants, func(r *reference.Rules) {
			joins := r.Joins
			r.Joins = func(c *reference.Config, s *leader, i int, t int64) bool { return wrapper(joins, holds, c, s, i, t) }
		})
	}
	return variants
}
