package diagnosis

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

// Alternatives of a mistake are rules that the cases and probes do not tell from it. A
// program with the mistake is found to have it; a program with an alternative, though all that
// it has printed so far is what the mistake prints, is not.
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
				t.Errorf("a program with %s is not found to have it", id)
			}
			if verified(t, sessionOf(t, engine, alternative), h) {
				t.Errorf("a program with an alternative of %s, %v, is taken for it", id, alternative)
			}
			if refuted++; refuted == 3 {
				return
			}
		}
		t.Errorf("only %d mistakes have an alternative that the cases and probes do not refute", refuted)
	})
}

// refutableAlternative returns an alternative that prints otherwise than the hypothesis on one of the traces that
// every program is asked about before a name is certain, or nil.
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
