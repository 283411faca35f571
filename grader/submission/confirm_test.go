package submission

import (
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/grader/internal/trial"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

func TestTheChoiceIsRepeatedOnlyIfAProgramHasLost(t *testing.T) {
	for _, test := range []struct {
		name        string
		own, other  int // how many of the first cases each program passes
		timesChosen int
	}{
		{"both are the same wrong program", 2, 2, 1},
		{"the other one is worse", 2, 1, 2},
		{"neither passes a case", 0, 0, 2},
	} {
		g, _ := smallGrader(t)
		g.Options.ScoreOnly = true
		visible, _ := g.Suite.VisibleCases()
		trials := 0
		r := &fakeRunner{run: func(spec runner.Spec, input []byte) (runner.Outcome, error) {
			passes := test.own
			at := slices.IndexFunc(visible, func(c trial.Case) bool { return slices.Equal(c.Input, input) })
			if filepath.Base(spec.Argv[len(spec.Argv)-1]) == "other.sh" {
				passes = test.other
				if at == 4 { // a case that only a scored trial runs
					trials++
				}
			}
			if at < passes {
				return runCorrectly(spec, input)
			}
			return misbehave("varies", 0, spec, input)
		}}
		folder := writeTree(t, map[string]string{"leader.sh": "#!/bin/sh\n", "other.sh": "#!/bin/sh\ncat\n"})
		graded, err := g.Grade(t.Context(), []runner.Runner{r}, toolchain.Submission{Path: folder}, "ada", nil)
		if err != nil || graded.GradedFile != "leader.sh" || trials != test.timesChosen {
			t.Errorf("%s: graded %s after %d trials of the other program, %v; want %d trials",
				test.name, graded.GradedFile, trials, err, test.timesChosen)
		}
	}
}
