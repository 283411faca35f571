package mistakes

import (
	"math"
	"slices"

	frame "isrgrade/reference"
	"isrgrade/reference/internal/steplist"
	reference "isrgrade/reference/isr"
)

// rewrites returns other correct ways to write the rules. Each relies on an invariant of a correct
// program, so it changes the output only if a mistake breaks that invariant.
func rewrites() []frame.Mistake[reference.Rules] {
	rewrite := func(id, replaces string, bends bool, apply edit) frame.Mistake[reference.Rules] {
		return frame.Mistake[reference.Rules]{
			Words: frame.Metadata{ID: id, Replaces: replaces, Bends: bends, Nameless: true, Spelling: true}, Apply: apply,
		}
	}
	return []frame.Mistake[reference.Rules]{
		rewrite("leo-within-log", "FollowerLEO", true, leoWithinLog),
		rewrite("credit-by-leo", "CaughtUp", true, creditByLEO),
		rewrite("no-previous-fetch-at-first", "CaughtUp", true, noPreviousFetchAtFirst),
		rewrite("join-by-offset", stepsField, true, joinByOffset),
		rewrite("leader-counts-when-alone", "HighWatermark", false, leaderCountsWhenAlone),
		rewrite("append-raises-when-alone", stepsField, true, func(r *reference.Rules) {
			r.Steps.Append = endingIn(r.Steps.Append, reference.RaiseHWIfAlone)
		}),
		rewrite("append-commits-when-alone", stepsField, true, func(r *reference.Rules) {
			r.Steps.Append = endingIn(r.Steps.Append, reference.CommitIfAlone)
		}),
		rewrite("fetch-raises-for-members", stepsField, true, func(r *reference.Rules) {
			r.Steps.Fetch = endingIn(r.Steps.Fetch, reference.RaiseHWIfMember)
		}),
		rewrite("check-raises-when-shrunk", stepsField, true, checkRaisesWhenShrunk),
	}
}

func leoWithinLog(r *reference.Rules) {
	followerLEO := r.FollowerLEO
	r.FollowerLEO = func(s *leader, i int, offset int64) int64 {
		return max(0, min(followerLEO(s, i, offset), s.LeaderLEO()))
	}
}

// creditByLEO models a program that first stores the follower's new LEO, and then uses that LEO
// instead of the fetch offset in the caught-up rule.
func creditByLEO(r *reference.Rules) {
	caughtUp, remember, followerLEO := r.CaughtUp, r.Remember, r.FollowerLEO
	r.CaughtUp = func(s *leader, i int, t, offset int64) int64 { return caughtUp(s, i, t, followerLEO(s, i, offset)) }
	r.Remember = func(s *leader, i int, t, _ int64) { remember(s, i, t, s.Replicas[i].LEO) }
}

// noPreviousFetchAtFirst treats lastFetchLeaderLEO as absent, not 0, before the first
// fetch.
func noPreviousFetchAtFirst(r *reference.Rules) {
	caughtUp := r.CaughtUp
	r.CaughtUp = func(s *leader, i int, t, offset int64) int64 {
		if f := &s.Replicas[i]; !f.Fetched {
			defer func(kept int64) { f.LastFetchLeaderLEO = kept }(f.LastFetchLeaderLEO)
			f.LastFetchLeaderLEO = math.MaxInt64
		}
		return caughtUp(s, i, t, offset)
	}
}

// joinByOffset decides whether a follower joins the ISR by its fetch offset instead of its stored
// LEO. It does nothing if the join step comes before the step that stores the LEO, because it would
// then undo the mistake rejoin-by-old-leo.
func joinByOffset(r *reference.Rules) {
	if slices.Index(r.Steps.Fetch, reference.JoinFetcher) > slices.Index(r.Steps.Fetch, reference.RecordFetch) {
		r.Steps.Fetch = steplist.Replace(r.Steps.Fetch, reference.JoinFetcher, reference.JoinByOffset)
	}
}

func leaderCountsWhenAlone(r *reference.Rules) {
	r.HighWatermark = func(_ *reference.Config, s *leader, _ int64) int64 {
		if leo, any := smallestFollowerLEO(s, func(r *peer) bool { return r.InISR }); any {
			return leo
		}
		return s.LeaderLEO()
	}
}

// endingIn replaces a final RaiseHW, if there is one, with action.
func endingIn(steps []reference.Action, action reference.Action) []reference.Action {
	end := len(steps) - 1
	if end < 0 || steps[end] != reference.RaiseHW {
		return steps
	}
	return steplist.Append(steps[:end], action)
}

func checkRaisesWhenShrunk(r *reference.Rules) {
	steps := r.Steps.Status
	if at := slices.Index(steps, reference.RaiseHW); at > 0 && steps[at-1] == reference.ShrinkISR {
		r.Steps.Status = slices.Replace(slices.Clone(steps), at-1, at+1, reference.ShrinkAndRaiseHW)
	}
}
