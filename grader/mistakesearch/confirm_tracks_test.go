package mistakesearch

import (
	"testing"

	"isrgrade/internal/testing/tier"
)

// Weighed against all runs, the planted mistake is accepted and other mistakes of the same topic
// are rejected. A few whose output is nearly the same may be accepted.
func TestEvalEvidenceRejectsOtherMistakesOfTheTopic(t *testing.T) {
	tier.Eval(t)
	const stride = 7
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		track := engine
		rejected, accepted := 0, 0
		for planted := 0; planted < len(engine.exercise.Catalogue); planted += stride {
			h := Hypothesis{{Entry: planted}}
			session := sessionOf(t, engine, h)
			if !isConvincing(session.search.Weigh(h, 0, session.search.Runs)) {
				t.Errorf("the planted mistake %v is rejected", track.IDs(h))
			}
			for other := range engine.exercise.Catalogue {
				named := Hypothesis{{Entry: other}}
				if other == planted || track.Entries[other].Topic != track.Entries[planted].Topic || bothExact(session, h, named) {
					continue
				}
				if !isConvincing(session.search.Weigh(named, 0, session.search.Runs)) {
					rejected++
				} else {
					accepted++
				}
			}
		}
		if rejected == 0 || rejected < 9*accepted {
			t.Errorf("of %d absent mistakes, %d are accepted", rejected+accepted, accepted)
		}
	})
}

// bothExact reports whether both hypotheses explain all runs so far.
func bothExact(session *Session, a, b Hypothesis) bool {
	one, two := session.search.Score(a), session.search.Score(b)
	return one.Exact() && two.Exact()
}
