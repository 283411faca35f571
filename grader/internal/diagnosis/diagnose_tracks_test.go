package diagnosis_test

import (
	"testing"

	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/isr/mistakes"
)

// Each track's package under cases tests that no shortest trace is longer than the one in the
// track's documentation.
func TestSampledEveryMistakeOfEveryTrackIsNamedWithCertaintyAndShownByAShortestTrace(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		for entry, metadata := range suite.exercise.Catalogue {
			if metadata.Lesson || tier.Sample(t, metadata.ID) {
				t.Run(metadata.ID, func(t *testing.T) { checkNamedWithCertainty(t, suite, entry) })
			}
		}
	})
}

func checkNamedWithCertainty(t *testing.T, suite *testSuite, entry int) {
	t.Helper()
	want := suite.exercise.Catalogue[entry].ID
	r := gradeSimulated(t, suite, entry)
	if len(r.Mistakes) != 1 || r.Mistakes[0].ID != want || !r.Mistakes[0].Certain {
		t.Fatalf("claims are %+v, want %s alone, certain", r.Mistakes, want)
	}
	if claim := r.Mistakes[0]; claim.Explains != claim.Of || claim.Of == 0 {
		t.Errorf("explains %d of %d failed cases, want all", claim.Explains, claim.Of)
	}
	stored, err := mistakesearch.ShortestTrace(t.Context(), suite.exercise, reference.Mutation{Entry: entry})
	if err != nil {
		t.Fatal(err)
	}
	// A shorter trace may exist outside the bounds of the search that found the stored one.
	if c := r.Mistakes[0].Counterexample; c == nil || c.Commands > len(stored.Steps) || (c.Minimal == result.Shortest) != (c.Commands == len(stored.Steps)) {
		t.Errorf("counterexample is %+v, want a shortest one", r.Counterexample)
	}
}

// gradeSimulated grades a simulated program with one mistake. Results for the lesson's mistakes are
// shared with other tests.
func gradeSimulated(t *testing.T, suite *testSuite, entry int) result.Result {
	t.Helper()
	if mistake, found := mistakes.ByID(suite.exercise.Catalogue[entry].ID); found && suite == builtInSuite(t) {
		return gradedWith(t, mistake).plain
	}
	return gradeProgram(t, suite, simulatedProgram(suite, reference.Mutation{Entry: entry}))
}
