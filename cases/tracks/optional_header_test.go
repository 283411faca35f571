package tracks_test

import (
	"testing"

	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
)

// A program that lacks the default of an optional header line must fail random cases too.
func TestRandomCasesOmitOptionalHeaderLines(t *testing.T) {
	exercise, _ := tracks.Find("isr")
	var err error
	if exercise.Track, err = dialect.Open(exercise.Track, dialect.Course); err != nil {
		t.Fatal(err)
	}
	suite, err := gen.Suite(t.Context(), &exercise, gen.Options{Seed: 1, Count: 6, RandomOnly: true})
	if err != nil || len(suite.Cases) != 6 {
		t.Fatalf("got %d cases, %v", len(suite.Cases), err)
	}
	for i, c := range suite.Cases {
		if omits := len(c.Trace.Config.Absent) > 0; omits != (i%3 != 2) {
			t.Errorf("case %d omits %q; want two of every three cases to omit a line", i+1, c.Trace.Config.Absent)
		}
	}
}
