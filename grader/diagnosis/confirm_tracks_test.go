package diagnosis

import (
	"testing"

	"isrgrade/internal/tier"
)

// A candidate is held against all that was asked:
// what a program makes stands, and another mistake about the same rule falls. It may stand
// where the two print nearly the same.
func TestEvalEvidenceRejectsOtherMistakesOfTheTopic(t *testing.T) {
	tier.Eval(t)
	const oneOf = 7
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		track := engine
		fell, stood := 0, 0
		for planted := 0; planted < len(engine.exercise.Catalogue); planted += oneOf {
			h := Hypothesis{{Entry: planted}}
			session := sessionOf(t, engine, h)
			if !isConvincing(session.search.Weigh(h, 0, session.search.Runs)) {
				t.Errorf("a program makes %v, and the name is taken back", track.IDs(h))
			}
			for other := range engine.exercise.Catalogue {
				named := Hypothesis{{Entry: other}}
				if other == planted || track.Entries[other].Topic != track.Entries[planted].Topic || bothExact(session, h, named) {
					continue
				}
				if !isConvincing(session.search.Weigh(named, 0, session.search.Runs)) {
					fell++
				} else {
					stood++
				}
			}
		}
		if fell == 0 || fell < 9*stood {
			t.Errorf("of %d mistakes that the program does not make %d stand", fell+stood, stood)
		}
	})
}

// bothExact says that two mistakes print the same in all that was asked so far.
func bothExact(session *Session, a, b Hypothesis) bool {
	one, two := session.search.Score(a), session.search.Score(b)
	return one.Exact() && two.Exact()
}
