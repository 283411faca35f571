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
			t.Errorf("%d probes, want 1 to %d: each is a further run of every failed program", len(probes), maxProbes)
		}
	})
}

// Somebody who checks a single stage is named his mistake by its few cases and the
// probes.
func TestEveryMistakeShowsInAProbe(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *Suite) {
		track := suite.engine()
		for entry := range track.Entries {
			if e := track.Entries[entry]; e.Unlisted || e.Spelling {
				continue
			}
			if !slices.ContainsFunc(suite.probes, func(probe trial.Case) bool { return track.Shows(diagnosis.Hypothesis{{Entry: entry}}, probe.Trace) }) {
				t.Errorf("%s prints what a right program prints on all probes", track.Entries[entry].ID)
			}
		}
	})
}

func TestCasesAndProbesDistinguishAllMistakes(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *Suite) {
		track := suite.engine()
		printing := map[string][]string{} // the ids of what prints the same on all of them
		for entry := range track.Entries {
			if e := track.Entries[entry]; e.Unlisted || e.Spelling {
				continue
			}
			var all strings.Builder
			for _, c := range slices.Concat(suite.cases, suite.probes) {
				fmt.Fprintln(&all, track.Lines(diagnosis.Hypothesis{{Entry: entry}}, c.Trace))
			}
			printing[all.String()] = append(printing[all.String()], track.Entries[entry].ID)
		}
		for _, same := range printing {
			if len(same) > 1 {
				t.Errorf("nothing tells %v apart", same)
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
		{runs, false, len(suite.probes), "it answers, and wrongly"},
		{runs, true, 0, "one failure was to be the end"},
		{silent, false, 0, "it answers nothing"},
	} {
		options.FailFast = row.failFast
		probed, err := suite.probe(t.Context(), runners, Program{}, options, row.runs)
		if err != nil {
			t.Fatal(err)
		}
		if further := len(probed) - len(suite.shortRuns(row.runs)); further != row.probes || len(suite.probes) == 0 {
			t.Errorf("%s: %d probes were run of %d", row.why, further, len(suite.probes))
		}
	}
}
