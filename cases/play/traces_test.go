package play_test

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/cases/play"
	"isrgrade/cases/tracks"
	"isrgrade/internal/testing/tier"
)

var update = flag.Bool("update", false, "rewrite quiz_traces.json")

// chosenNumbers searches for the suite of a quiz, and returns the numbers of its traces as a list in JSON.
func chosenNumbers(t *testing.T, exercise *gen.Exercise, seed uint64) string {
	options := gen.Options{Seed: seed, Commands: 20, RandomOnly: true}
	suite, err := gen.Suite(t.Context(), exercise, options)
	if err != nil {
		t.Fatal(err)
	}
	stored, err := play.QuizTraces(t.Context(), exercise, seed)
	if err != nil {
		t.Fatal(err)
	}
	var numbers []string
	var inputs []string // of the random traces, by number
	for i, c := range suite.Cases {
		if !*update && !bytes.Equal(stored[i].Input(), c.Trace.Input()) {
			t.Fatalf("%s, seed %d: the search chooses another trace %d; run make golden", exercise.ID, seed, i)
		}
		input := string(c.Trace.Input())
		for !slices.Contains(inputs, input) {
			candidate, err := gen.Candidate(exercise, options, len(inputs))
			if err != nil || len(inputs) > 10_000 {
				t.Fatalf("%s, seed %d: trace %d is no random trace (%v)", exercise.ID, seed, i, err)
			}
			inputs = append(inputs, string(candidate.Input()))
		}
		numbers = append(numbers, strconv.Itoa(slices.Index(inputs, input)))
	}
	return "[" + strings.Join(numbers, ", ") + "]"
}

func TestIntegrationTheStoredQuizzesAreThoseThatTheSearchChooses(t *testing.T) {
	tier.Integration(t)
	var entries []string
	for _, exercise := range tracks.Exercises() {
		var rows []string
		for seed := uint64(1); seed <= 3; seed++ {
			rows = append(rows, fmt.Sprintf(`    "%d": %s`, seed, chosenNumbers(t, &exercise, seed)))
		}
		entries = append(entries, fmt.Sprintf("  %q: {\n%s\n  }", exercise.ID, strings.Join(rows, ",\n")))
	}
	want := []byte("{\n" + strings.Join(entries, ",\n") + "\n}\n")
	if *update {
		if err := os.WriteFile("quiz_traces.json", want, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile("quiz_traces.json"); err != nil || !bytes.Equal(got, want) {
		t.Errorf("quiz_traces.json is outdated (%v); run make golden", err)
	}
}
