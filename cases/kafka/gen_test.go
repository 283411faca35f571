package kafka_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	track "isrgrade/cases/kafka"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
)

var exercise = track.Exercise()

// handoutTraceLength returns the number of commands in the handout's trace for a mistake.
func handoutTraceLength(t *testing.T, id string) int {
	t.Helper()
	path := filepath.Join("../../reference/kafka/mistakes/testdata/shows", id+".trace")
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	trace, err := theTrack.Parse(path, text)
	if err != nil {
		t.Fatal(err)
	}
	return len(trace.Steps)
}

func TestEvalShortestTracesAreNoLongerThanTheHandouts(t *testing.T) {
	tier.Eval(t)
	for entry, mistake := range exercise.Catalogue {
		found, err := gen.Shortest(t.Context(), &exercise, reference.Mutation{Entry: entry})
		if err != nil {
			t.Fatal(err)
		}
		switch longest := handoutTraceLength(t, mistake.ID); {
		case !found.Exists():
			t.Errorf("%s: no trace shows it within the bounds", mistake.ID)
		case len(found.Trace.Steps) > longest:
			t.Errorf("%s: %d commands, the handout has %d\n%s", mistake.ID, len(found.Trace.Steps), longest, found.Trace)
		case found.Trace.Steps[0].Command.Time <= found.Trace.Config.Numbers[0]:
			t.Errorf("%s: the first LEADER is not later than LAG_MAX\n%s", mistake.ID, found.Trace)
		}
	}
}

func TestSampledGeneratedTracesNeedNoRuleOfALaterStage(t *testing.T) {
	const candidates = 25
	for _, stage := range theTrack.Stages {
		for i := range candidates {
			if !tier.Sample(t, fmt.Sprint(stage.ID, i)) {
				continue
			}
			trace, err := gen.Candidate(&exercise, gen.Options{Seed: 7, Stage: stage.ID}, i)
			if err != nil {
				t.Fatal(err)
			}
			checkNeedsNoLaterRule(t, cases.Case{Name: fmt.Sprintf("%s, candidate %d", stage.ID, i), Stage: stage.ID, Trace: trace})
		}
	}
}
