package explain_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
)

const maxProbes = 12

func TestProbesAreWellFormedAndFew(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		probes := suite.analyzed.Probes
		if len(probes) == 0 || len(probes) > maxProbes {
			t.Errorf("%d probes, want 1 to %d: each is an extra run of every failed program", len(probes), maxProbes)
		}
	})
}

// When a single stage is checked, the diagnosis has only that stage's few cases and the probes.
func TestEveryMistakeShowsInAProbe(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		engine := suite.engine()
		for entry := range engine.Entries {
			if e := engine.Entries[entry]; e.Unlisted || e.Spelling {
				continue
			}
			if !slices.ContainsFunc(suite.analyzed.Probes, func(probe trial.Case) bool { return engine.Shows(diagnosis.Hypothesis{{Entry: entry}}, probe.Trace) }) {
				t.Errorf("%s prints what a right program prints on all probes", engine.Entries[entry].ID)
			}
		}
	})
}

func TestCasesAndProbesDistinguishAllMistakes(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		engine := suite.engine()
		idsByOutput := map[string][]string{} // ids of mistakes, keyed by their output
		for entry := range engine.Entries {
			if e := engine.Entries[entry]; e.Unlisted || e.Spelling {
				continue
			}
			var all strings.Builder
			for _, c := range slices.Concat(suite.cases, suite.analyzed.Probes) {
				fmt.Fprintln(&all, engine.Lines(diagnosis.Hypothesis{{Entry: entry}}, c.Trace))
			}
			idsByOutput[all.String()] = append(idsByOutput[all.String()], engine.Entries[entry].ID)
		}
		for _, same := range idsByOutput {
			if len(same) > 1 {
				t.Errorf("no case or probe distinguishes %v", same)
			}
		}
	})
}
