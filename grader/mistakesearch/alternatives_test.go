package mistakesearch

import (
	"slices"
	"testing"

	"isrgrade/cases"
)

func verified(t *testing.T, session *Session, h Hypothesis) bool {
	t.Helper()
	hypotheses, err := session.verify(t.Context(), []Hypothesis{h})
	if err != nil {
		t.Fatal(err)
	}
	return len(hypotheses) > 0
}

// An alternative of a mistake is a rule that the cases do not distinguish from it.
// verify must accept a program with the mistake, and reject one with the alternative even though
// its output has matched so far.
func TestVerifyRequiresAlternativesToBeRefuted(t *testing.T) {
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		refuted := 0
		for entry := range engine.exercise.Catalogue {
			h := Hypothesis{{Entry: entry}}
			session := sessionOf(t, engine, h)
			alternative := refutableAlternative(t, session, h)
			if alternative == nil {
				continue
			}
			id := engine.exercise.Catalogue[entry].ID
			if !verified(t, session, h) {
				t.Errorf("a program with %s is not verified", id)
			}
			if verified(t, sessionOf(t, engine, alternative), h) {
				t.Errorf("a program with an alternative of %s, %v, is wrongly verified", id, alternative)
			}
			if refuted++; refuted == 3 {
				return
			}
		}
		t.Errorf("only %d mistakes have an alternative that the cases do not refute", refuted)
	})
}

// refutableAlternative returns an alternative that differs from h on one of the long traces used
// for verification, or nil.
func refutableAlternative(t *testing.T, session *Session, h Hypothesis) Hypothesis {
	t.Helper()
	longTraces, err := session.engine.long()
	if err != nil {
		t.Fatal(err)
	}
	for _, alternative := range session.search.ExactAlternatives(h, anyHypothesis) {
		program := session.search.Program(alternative)
		if slices.ContainsFunc(longTraces, func(trace *cases.Trace) bool { return Differ(program, session.search.Program(h), trace) }) {
			return alternative
		}
	}
	return nil
}
