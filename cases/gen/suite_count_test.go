package gen_test

import (
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
)

func TestALargerCountNeverExposesLess(t *testing.T) {
	t.Parallel()
	exercise, _ := tracks.Find("isr")
	missed := len(exercise.Catalogue)
	for _, count := range []int{2, 5, 12} {
		suite, err := gen.Suite(t.Context(), &exercise, gen.Options{Seed: 7, Stage: "5-rejoin", Count: count})
		if err != nil || len(suite.Cases) != count || len(suite.Survivors) > missed {
			t.Fatalf("count %d: %d cases miss %d mistakes, after %d; error %v",
				count, len(suite.Cases), len(suite.Survivors), missed, err)
		}
		missed = len(suite.Survivors)
	}
	if missed > 0 {
		t.Errorf("the largest suite misses %d mistakes", missed)
	}
}
