package diagnosis

import (
	"testing"

	"isrgrade/internal/tier"
)

// A suspect is held against all that was asked:
// what a program makes stands, and another mistake about the same rule falls. It may stand
// where the two print nearly the same.
func TestEvalANameIsTakenBackWhereWhatWasAskedSpeaksAgainstIt(t *testing.T) {
	tier.Eval(t)
	const oneOf = 7
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		track := engine
		fell, stood := 0, 0
		for made := 0; made < len(engine.exercise.Catalogue); made += oneOf {
			set := Hypothesis{{Entry: made}}
			q := sessionOf(t, engine, set)
			if !convinces(q.search.Weigh(set, 0, q.search.Runs)) {
				t.Errorf("a program makes %v, and the name is taken back", track.IDs(set))
			}
			for other := range engine.exercise.Catalogue {
				named := Hypothesis{{Entry: other}}
				if other == made || track.Entries[other].Topic != track.Entries[made].Topic || printsAlike(q, set, named) {
					continue
				}
				if !convinces(q.search.Weigh(named, 0, q.search.Runs)) {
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

// printsAlike says that two mistakes print the same in all that was asked so far.
func printsAlike(q *Session, a, b Hypothesis) bool {
	one, two := q.search.Score(a), q.search.Score(b)
	return one.Exact() && two.Exact()
}
