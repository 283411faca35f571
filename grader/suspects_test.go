package grader

import (
	"testing"

	"isrgrade/grader/diagnosis"
)

// A suspect is held against all that was asked:
// what a program makes stands, and another mistake about the same rule falls. It may stand
// where the two print nearly the same.
func TestANameIsTakenBackWhereWhatWasAskedSpeaksAgainstIt(t *testing.T) {
	const oneOf = 7
	forEachTrack(t, func(t *testing.T, suite *Suite) {
		track := suite.known.track()
		fell, stood := 0, 0
		for made := 0; made < len(suite.exercise.Catalogue); made += oneOf {
			set := diagnosis.Set{{Entry: made}}
			q := inquiryInto(t, suite, set)
			if !convinces(q.search.Weigh(set, 0, q.search.Runs)) {
				t.Errorf("a program makes %v, and the name is taken back", track.IDs(set))
			}
			for other := range suite.exercise.Catalogue {
				named := diagnosis.Set{{Entry: other}}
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
func printsAlike(q *inquiry, a, b diagnosis.Set) bool {
	one, two := q.search.Hold(a), q.search.Hold(b)
	return one.Exact() && two.Exact()
}
