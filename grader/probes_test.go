package grader

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/reference"
	"isrgrade/runner"
)

const maxProbes = 12

func TestProbesAreWellFormedAndFew(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *Suite) {
		probes, err := loadProbes(&suite.exercise.Track)
		if err != nil {
			t.Fatal(err)
		}
		if len(probes) == 0 || len(probes) > maxProbes {
			t.Errorf("%d probes, want 1 to %d: each is an extra run of every failed program", len(probes), maxProbes)
		}
	})
}

// When a single stage is checked, the diagnosis has only that stage's few cases and the probes.
func TestEveryMistakeShowsInAProbe(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *Suite) {
		engine := suite.engine()
		for entry := range engine.Entries {
			if e := engine.Entries[entry]; e.Unlisted || e.Spelling {
				continue
			}
			if !slices.ContainsFunc(suite.probes, func(probe trial.Case) bool { return engine.Shows(diagnosis.Hypothesis{{Entry: entry}}, probe.Trace) }) {
				t.Errorf("%s prints what a right program prints on all probes", engine.Entries[entry].ID)
			}
		}
	})
}

func TestCasesAndProbesDistinguishAllMistakes(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *Suite) {
		engine := suite.engine()
		idsByOutput := map[string][]string{} // ids of mistakes, keyed by their output
		for entry := range engine.Entries {
			if e := engine.Entries[entry]; e.Unlisted || e.Spelling {
				continue
			}
			var all strings.Builder
			for _, c := range slices.Concat(suite.cases, suite.probes) {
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

func TestAProgramThatFailedIsRunOnTheProbesToo(t *testing.T) {
	suite := builtInSuite(t)
	runners := []runner.Runner{simulatedProgram(suite, reference.Mutation{Entry: suite.exercise.Find("hw-decreases")})}
	options := Options{Limits: runner.DefaultLimits()}
	runs, err := runAll(t.Context(), runners, Program{}, suite.cases, options, nil)
	if err != nil {
		t.Fatal(err)
	}
	silent := slices.Clone(runs)
	for i := range silent {
		silent[i].Replies = nil
	}
	for _, row := range []struct {
		runs     []trial.Run
		failFast bool
		probes   int
		why      string
	}{
		{runs, false, len(suite.probes), "wrong replies"},
		{runs, true, 0, "fail-fast"},
		{silent, false, 0, "no replies"},
	} {
		options.FailFast = row.failFast
		probed, err := suite.runProbes(t.Context(), runners, Program{}, options, row.runs)
		if err != nil {
			t.Fatal(err)
		}
		if further := len(probed) - len(suite.usableRuns(row.runs)); further != row.probes || len(suite.probes) == 0 {
			t.Errorf("%s: %d probes were run of %d", row.why, further, len(suite.probes))
		}
	}
}
