package produce_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracktest"
	"isrgrade/reference/isr"
	lesson "isrgrade/reference/isr/mistakes"
	"isrgrade/reference/produce"
)

// inheritedSteps returns the mistakes of the isr track that change steps which this track has its own of. Each treats
// PRODUCE as it treats APPEND.
func inheritedSteps() map[string]func(*produce.Rules) {
	remove := func(action produce.Action, lists ...*[]produce.Action) {
		for _, list := range lists {
			*list = slices.DeleteFunc(*list, func(a produce.Action) bool { return a == action })
		}
	}
	insert := func(before produce.Action, list *[]produce.Action, actions ...produce.Action) {
		*list = slices.Insert(*list, slices.Index(*list, before), actions...)
	}
	admitAll := func(s *isr.State) {
		for i := range s.Replicas {
			s.Replicas[i].InISR = s.Replicas[i].InISR || s.Replicas[i].LEO >= s.HW
		}
	}
	right := isr.CorrectRules()
	return map[string]func(*produce.Rules){
		"hw-not-on-shrink":  func(r *produce.Rules) { remove(produce.RaiseHW, &r.Steps.Status) },
		"hw-not-on-append":  func(r *produce.Rules) { remove(produce.RaiseHW, &r.Steps.Append, &r.Steps.Produce) },
		"hw-not-on-fetch":   func(r *produce.Rules) { remove(produce.RaiseHW, &r.Steps.Fetch) },
		"hw-only-at-status": func(r *produce.Rules) { remove(produce.RaiseHW, &r.Steps.Append, &r.Steps.Produce, &r.Steps.Fetch) },
		"hw-only-at-fetch":  func(r *produce.Rules) { remove(produce.RaiseHW, &r.Steps.Append, &r.Steps.Produce, &r.Steps.Status) },
		"check-on-every-command": func(r *produce.Rules) {
			insert(produce.GrowLog, &r.Steps.Append, produce.ShrinkISR, produce.RaiseHW)
			insert(produce.RefuseBelowMin, &r.Steps.Produce, produce.ShrinkISR, produce.RaiseHW)
			insert(produce.CreditCaughtUp, &r.Steps.Fetch, produce.ShrinkISR, produce.RaiseHW)
		},
		"check-at-fetch-only": func(r *produce.Rules) {
			remove(produce.ShrinkISR, &r.Steps.Status)
			insert(produce.WakeConsumers, &r.Steps.Fetch, produce.ShrinkISR, produce.RaiseHW)
		},
		"rejoin-by-old-leo": func(r *produce.Rules) {
			remove(produce.JoinFetcher, &r.Steps.Fetch)
			insert(produce.RecordFetch, &r.Steps.Fetch, produce.JoinFetcher)
		},
		"rejoin-in-check": func(r *produce.Rules) {
			remove(produce.JoinFetcher, &r.Steps.Fetch)
			r.Lesson.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
				if i == isr.Leader { // the check begins with it
					admitAll(s)
				}
				return right.Leaves(c, s, i, t)
			}
		},
		"rejoin-readmits-all": func(r *produce.Rules) {
			r.Lesson.Remember = func(s *isr.State, follower int, t, offset int64) {
				right.Remember(s, follower, t, offset)
				admitAll(s)
			}
		},
		"offsets-in-32-bits": func(r *produce.Rules) { r.Lesson.Grow = func(leo, n int64) int64 { return int64(int32(leo + n)) } },
	}
}

func TestEachMistakeOfTrackISRIsExposedInThisTrackOrNamedInTheHandout(t *testing.T) {
	handout, err := os.ReadFile("../../docs/exercises/produce.md")
	if err != nil {
		t.Fatal(err)
	}
	suite := tracktest.BuiltIn(t, &exercise)
	for _, mistake := range lesson.All() {
		apply, found := inheritedSteps()[mistake.ID]
		if !found {
			apply = func(r *produce.Rules) { mistake.Apply(&r.Lesson) }
		}
		exposed := slices.ContainsFunc(suite, func(tc cases.Case) bool { return exposes(tc, apply) })
		if named := strings.Contains(string(handout), "`"+mistake.ID+"`"); exposed == named {
			t.Errorf("%s: a case exposes it: %t; produce.md names it as missed: %t", mistake.ID, exposed, named)
		}
	}
}
