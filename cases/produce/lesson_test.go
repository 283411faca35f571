package produce_test

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracktest"
	"isrgrade/reference/isr"
	lesson "isrgrade/reference/isr/mistakes"
	"isrgrade/reference/produce"
)

// inheritedMistakes are mistakes of the isr track that a student may carry over into this one.
// Those that reorder the lesson's steps are omitted, because this track has its own steps.
var inheritedMistakes = []string{
	"no-second-branch", "second-branch-now", "second-branch-strict", "any-fetch-counts", "previous-leo-only-when-caught-up",
	"shrink-at-limit", "equality-to-stay", "never-shrinks", "equal-leo-exempt", "never-fetched-exempt", "late-by-half-more",
	"early-rejoin", "rejoin-at-leader-leo", "rejoin-above-hw", "never-rejoins", "rejoin-only-if-recent", "rejoin-resets-clock",
	"hw-over-all-replicas", "hw-decreases", "follower-leo-never-back", "offset-is-last-held", "isr-starts-with-leader",
}

func TestMistakesOfTrackISRAreExposedInThisTrackToo(t *testing.T) {
	suite := tracktest.BuiltIn(t, &exercise)
	for _, id := range inheritedMistakes {
		apply := lessonMistake(t, id)
		if !slices.ContainsFunc(suite, func(tc cases.Case) bool {
			return exposes(tc, func(r *produce.Rules) { apply(&r.Lesson) })
		}) {
			t.Errorf("every case passes a program with %s", id)
		}
	}
}

func lessonMistake(t *testing.T, id string) func(*isr.Rules) {
	t.Helper()
	all := lesson.All()
	at := slices.IndexFunc(all, func(m lesson.Mistake) bool { return m.ID == id })
	if at < 0 {
		t.Fatalf("the lesson's catalogue has no %s", id)
	}
	return all[at].Apply
}
