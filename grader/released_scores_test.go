package grader

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/cases/tracktest"
	"isrgrade/reference"
)

// A class may be graded with two releases in one term, so the cases of the first exercise may become stronger
// only in ways that leave these scores alone. The file has the scores that 1.7.0 gave.
func TestEveryMistakeOfTheFirstExerciseKeepsItsScore(t *testing.T) {
	t.Parallel()
	exercise, _ := tracks.Find("isr")
	suite, err := NewSuite(&exercise, StageParts(&exercise.Track, tracktest.BuiltIn(t, &exercise.Track)))
	if err != nil {
		t.Fatal(err)
	}
	released, err := os.ReadFile("testdata/isr-scores.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(released)) {
		name, want, _ := strings.Cut(strings.TrimSpace(line), " ")
		mutations, err := exercise.ParseMutations(name)
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(scoreOf(suite, exercise.NewPlayer(mutations...))); got != want {
			t.Errorf("%s scores %s, want %s", name, got, want)
		}
	}
}

func scoreOf(suite *Suite, program reference.Simulator) (score Points) {
	for _, c := range suite.cases {
		if !tracktest.Exposes(program, c.Trace) {
			score += Points(c.Max)
		}
	}
	return score
}
