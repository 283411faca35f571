//go:build unix

package toolchain

import (
	"context"
	"errors"
	"testing"

	"isrgrade/runner"
)

// A fixedRunner ends every run in the same way.
type fixedRunner struct {
	runner.Runner
	outcome runner.Outcome
	err     error
}

func (r fixedRunner) Confinement() runner.Confinement { return runner.Confinement{} }

func (r fixedRunner) Run(context.Context, runner.Spec, []byte, runner.Limits) (runner.Outcome, error) {
	return r.outcome, r.err
}

func TestWhenTheMachineIsBlamedForAScriptsFailure(t *testing.T) {
	const echo = "isrgrade\n"
	exits := func(code int, output string) fixedRunner {
		return fixedRunner{outcome: runner.Outcome{Ending: runner.Exited, ExitCode: code, Stdout: []byte(output)}}
	}
	for _, test := range []struct {
		name                    string
		runner                  fixedRunner
		failsShell, failsSample bool
	}{
		{"all is well", exits(0, echo), false, false},
		{"the output is lost", exits(0, ""), false, true},
		{"the interpreter fails at its end", exits(1, echo), false, true},
		{"nothing can be executed", exits(126, ""), true, true},
		{"the machine is overloaded", fixedRunner{outcome: runner.Outcome{Ending: runner.WallLimit}}, true, true},
		{
			"the runner fails", fixedRunner{outcome: runner.Outcome{Ending: runner.Signaled},
				err: errors.ErrUnsupported}, false, true,
		},
	} {
		shell := checkShell(t.Context(), test.runner, runner.Limits{})
		sample := runSample(t.Context(), test.runner, "sh", "main", "#!/bin/sh", Options{}, runner.Limits{})
		if (shell != nil) != test.failsShell || (sample != nil) != test.failsSample {
			t.Errorf("%s: the shell gives %v, and the sample %v", test.name, shell, sample)
		}
	}
}
