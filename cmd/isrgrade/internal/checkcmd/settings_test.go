package checkcmd

import (
	"slices"
	"testing"
	"time"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/runner/toolchain"
)

// A run that may count as a grade waits for the whole wall time limit.
func TestOnlyAnInteractiveCheckGivesUpEarlyOnABlockedProgram(t *testing.T) {
	for _, test := range []struct {
		args []string
		want time.Duration
	}{
		{nil, 7500 * time.Millisecond},
		{[]string{"--timeout", "10s"}, 15 * time.Second},
		{[]string{"--all"}, 0},
		{[]string{"--format", "github"}, 0},
		{[]string{"--format", "gradescope"}, 0},
		{[]string{"--format", "junit"}, 0},
	} {
		got := time.Duration(-1)
		app := &cli.App{Flags: checkFlags(), Action: func(ctx *cli.Context) error {
			settings, err := newCheckSettings(new(console.Console), ctx, toolchain.Submission{})
			got = settings.grader.Options.Limits.Patience
			return err
		}}
		if err := app.Run(slices.Concat([]string{"check"}, test.args)); err != nil || got != test.want {
			t.Errorf("%v: patience %v, %v; want %v", test.args, got, err, test.want)
		}
	}
}

func TestAReportThatMayBeAGradeGetsWarmRunsAndIsConfirmed(t *testing.T) {
	type runs struct{ isWarm, isConfirmed bool }
	for flag, want := range map[string]runs{
		"--format=text": {true, false}, "--format=json": {true, false}, "--fresh": {false, false},
		"--format=github": {true, true}, "--format=gradescope": {true, true}, "--format=junit": {true, true},
	} {
		var got runs
		app := &cli.App{Flags: checkFlags(), Action: func(ctx *cli.Context) error {
			settings, err := newCheckSettings(new(console.Console), ctx, toolchain.Submission{})
			got = runs{settings.grader.Options.OpenWarm != nil, settings.grader.Options.IsGrade}
			return err
		}}
		if err := app.Run([]string{"check", flag}); err != nil || got != want {
			t.Errorf("%s: got %+v, %v; want %+v", flag, got, err, want)
		}
	}
}
