package mistakes

import (
	"math"
	"slices"

	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// rewrites returns the equivalent rewrites: other correct ways to write the rules. Each relies on an invariant of a
// correct program, so it changes the output only if a mistake breaks that invariant. The diagnosis combines them with
// mistakes, and never reports them.
func rewrites() []catalogueEntry {
	const wrapping, replacing = true, false
	rewrite := func(id, field string, wraps bool, apply mutator) catalogueEntry {
		return catalogueEntry{
			ID: id, Replaces: field, Wraps: wraps, Nameless: true, IsRewrite: true,
			Apply: apply,
		}
	}
	return []catalogueEntry{
		rewrite("leo-within-log", "FollowerLEO", wrapping, leoWithinLog),
		rewrite("credit-by-leo", "CaughtUp", wrapping, caughtUpByLEO),
		rewrite("no-previous-fetch-at-first", "CaughtUp", wrapping, noPreviousFetchAtFirst),
		rewrite("join-by-offset", stepsField, wrapping, joinByOffset),
		rewrite("leader-counts-when-alone", "HighWatermark", replacing, leaderCountsWhenAlone),
		rewrite("append-raises-when-alone", stepsField, wrapping, func(r *isr.Rules) {
			r.Steps.Append = replaceFinalRaise(r.Steps.Append, isr.RaiseHWIfAlone)
		}),
		rewrite("append-commits-when-alone", stepsField, wrapping, func(r *isr.Rules) {
			r.Steps.Append = replaceFinalRaise(r.Steps.Append, isr.CommitIfAlone)
		}),
		rewrite("fetch-raises-for-members", stepsField, wrapping, func(r *isr.Rules) {
			r.Steps.Fetch = replaceFinalRaise(r.Steps.Fetch, isr.RaiseHWIfMember)
		}),
		rewrite("check-raises-when-shrunk", stepsField, wrapping, checkRaisesWhenShrunk),
	}
}

// leoWithinLog clamps the follower's LEO to the range from 0 to the leader's LEO.
func leoWithinLog(r *isr.Rules) {
	followerLEO := r.FollowerLEO
	r.FollowerLEO = func(s *isr.State, i int, offset int64) int64 {
		return max(0, min(followerLEO(s, i, offset), s.LeaderLEO()))
	}
}

// caughtUpByLEO models a program that first stores the follower's new LEO, and then uses that LEO
// instead of the fetch offset in the caught-up rule.
func caughtUpByLEO(r *isr.Rules) {
	caughtUp, remember, followerLEO := r.CaughtUp, r.Remember, r.FollowerLEO
	r.CaughtUp = func(s *isr.State, i int, t, offset int64) int64 { return caughtUp(s, i, t, followerLEO(s, i, offset)) }
	r.Remember = func(s *isr.State, i int, t, _ int64) { remember(s, i, t, s.Replicas[i].LEO) }
}

// noPreviousFetchAtFirst models a program in which lastFetchLeaderLEO is absent, not 0, before a follower's first
// fetch. The second branch of the caught-up rule then cannot apply to that fetch.
func noPreviousFetchAtFirst(r *isr.Rules) {
	caughtUp := r.CaughtUp
	r.CaughtUp = func(s *isr.State, i int, t, offset int64) int64 {
		if f := &s.Replicas[i]; !f.Fetched {
			defer func(saved int64) { f.LastFetchLeaderLEO = saved }(f.LastFetchLeaderLEO)
			f.LastFetchLeaderLEO = math.MaxInt64
		}
		return caughtUp(s, i, t, offset)
	}
}

// joinByOffset decides whether a follower joins the ISR by its fetch offset instead of its stored
// LEO. It does nothing if the join step comes before the step that stores the LEO, because it would
// then undo the mistake rejoin-by-old-leo.
func joinByOffset(r *isr.Rules) {
	if slices.Index(r.Steps.Fetch, isr.JoinFetcher) > slices.Index(r.Steps.Fetch, isr.RecordFetch) {
		r.Steps.Fetch = steplist.Replace(r.Steps.Fetch, isr.JoinFetcher, isr.JoinByOffset)
	}
}

// leaderCountsWhenAlone models a program that computes the HW from the followers in the ISR alone, and uses the
// leader's LEO only if the ISR has no follower.
func leaderCountsWhenAlone(r *isr.Rules) {
	r.HighWatermark = func(_ *isr.Config, s *isr.State, _ int64) int64 {
		if leo, found := smallestFollowerLEO(s, func(r *isr.Replica) bool { return r.InISR }); found {
			return leo
		}
		return s.LeaderLEO()
	}
}

// replaceFinalRaise returns the steps of a command with the last step replaced by action, if that step is RaiseHW.
// Otherwise, as when a mistake has removed RaiseHW, it returns the steps unchanged.
func replaceFinalRaise(steps []isr.Action, action isr.Action) []isr.Action {
	end := len(steps) - 1
	if end < 0 || steps[end] != isr.RaiseHW {
		return steps
	}
	return steplist.Append(steps[:end], action)
}

// checkRaisesWhenShrunk makes STATUS raise the HW only if it has removed a follower.
func checkRaisesWhenShrunk(r *isr.Rules) {
	steps := r.Steps.Status
	if at := slices.Index(steps, isr.RaiseHW); at > 0 && steps[at-1] == isr.ShrinkISR {
		r.Steps.Status = slices.Replace(slices.Clone(steps), at-1, at+1, isr.ShrinkAndRaiseHW)
	}
}
