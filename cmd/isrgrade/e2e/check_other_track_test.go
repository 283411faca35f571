package e2e

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// testdata/integration/othertrack.txtar covers the other tracks. This test is not a script
// because needTools prepares Go's build cache.
func TestIntegrationAGoProgramOfAnotherTrackGetsAHint(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	const file = "submissions/failover/accepted/partition.go"
	needTools(t, file)
	r, _ := checkJSON(t, "--track", "isr", file)
	if r.Verdict == result.Accepted || len(r.Hints) == 0 || !strings.Contains(r.Hints[0].String(), "--track failover") {
		t.Errorf("verdict %s, hints %q; want a failure, and --track failover in the first hint",
			r.Verdict, r.Hints.Strings())
	}
}

// A solution to the lesson is diagnosed with the ways in which Kafka differs. There are more of them than
// a hypothesis can hold (mistakesearch.MaxMistakes), so each stage is graded separately.
func TestEvalTheLessonsLeaderIsDiagnosedOnTheKafkaTrack(t *testing.T) {
	tier.Eval(t)
	t.Parallel()
	const file = lessonLeader
	needTools(t, file)
	truth, named := describedBy(t, filepath.FromSlash(file)), map[string]bool{}
	suites, err := builtInSuites()
	if err != nil {
		t.Fatal(err)
	}
	for _, stage := range suites["kafka"].Stages() {
		result := gradeInInterpreter(t, "kafka", file, stage.ID)
		for _, mistake := range result.Mistakes {
			named[mistake.ID] = true
			if !slices.Contains(slices.Concat(truth.expect, truth.partly), mistake.ID) {
				t.Errorf("%s is diagnosed, but the program does not have that mistake", mistake.ID)
			}
		}
	}
	for _, id := range truth.expect {
		if !named[id] {
			t.Errorf("%s is not named", id)
		}
	}
}
