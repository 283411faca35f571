package produce_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/reference/produce"
)

// traceFiles reads the hand-written cases of a track.
func traceFiles(t *testing.T, track string, minFiles int) map[string]testTrace {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("..", "..", "cases", track, "[1-9]-*", "*.trace"))
	if err != nil || len(files) < minFiles {
		t.Fatalf("%d files of the track %s, want %d or more: %v", len(files), track, minFiles, err)
	}
	traces := map[string]testTrace{}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		traces[file] = parse(t, string(content))
	}
	return traces
}

// The replies in the files were written by hand.
func TestTheHandWrittenCasesAgreeWithTheOracle(t *testing.T) {
	for file, trace := range traceFiles(t, "produce", 70) {
		oracle := newOracle(&trace.config)
		for i, command := range trace.commands {
			if got := oracle.execute(command); !slices.Equal(got, trace.replies[i]) {
				t.Errorf("%s: %s has %q, the oracle says %q", file, text(&trace.config, command), trace.replies[i], got)
			}
		}
	}
}

// From the exercise: "every trace of the lesson is a trace of this track that prints the same".
func TestEveryTraceOfTheLessonPrintsTheSame(t *testing.T) {
	rules := produce.CorrectRules()
	for file, trace := range traceFiles(t, "isr", 71) {
		for i, got := range play(&rules, &trace.config, trace.commands) {
			if !slices.Equal(got, trace.replies[i]) {
				t.Errorf("%s: %s has %q, this track says %q", file, text(&trace.config, trace.commands[i]), trace.replies[i], got)
			}
		}
	}
}
