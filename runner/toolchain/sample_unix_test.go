//go:build unix

package toolchain

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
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

func TestOnlyAScriptWithoutPermissionIsRunByHandWithItsInterpreter(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, test := range []struct {
		name, text string
		mode       os.FileMode
		want       string
	}{
		{"permitted", "#!/bin/sh\n", 0o755, "permitted"},
		{"unpacked", "#!/bin/sh\n", 0o644, "/bin/sh unpacked"},
		{"plain", "echo 1\n", 0o644, "plain"},
	} {
		if err := os.WriteFile(test.name, []byte(test.text), test.mode); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(withInterpreter(test.name), " "); got != test.want {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}

func TestOnlyABrokenToolOrShellIsTheMachinesFault(t *testing.T) {
	for _, test := range []struct {
		situation, language string
		ending              runner.Ending
		want                bool
	}{
		{"a compiler that the Makefile may not use is missing", "Rust", runner.Exited, false},
		{"the shell works", "command", runner.Exited, false},
		{"the shell hangs", "command", runner.WallLimit, true},
	} {
		r := fixedRunner{outcome: runner.Outcome{Ending: test.ending}}
		err := checkMachine(t.Context(), r, []string{test.language}, Options{Tools: NewTools("")}, runner.Limits{})
		if (err != nil) != test.want {
			t.Errorf("%s: got %v", test.situation, err)
		}
	}
}

func TestAMissingTsxIsReportedOnlyIfTheProgramNeedsIt(t *testing.T) {
	p := preparer{Runner: fixedRunner{}, tools: NewTools("")}
	p.Finder = p.tools.finder
	file := filepath.Join(builtFrom(t, "TypeScript", "", map[string]string{"main.ts": "a"}).Root, "main.ts")
	for _, test := range []struct {
		situation, language, variant string
		needsTsx, isRejected         bool
	}{
		{"a typo", "TypeScript", "", false, true},
		{"syntax that Node.js lacks", "TypeScript", "", true, false},
		{"tsx itself has rejected it", "TypeScript", "tsx", true, true},
		{"a newer standard is not for rejected programs", "C++", "", true, true},
	} {
		rejected := &CompileError{Outcome: runner.Outcome{Ending: runner.Exited}, NeedsVariant: test.needsTsx}
		usual := Compiled{common: Prepared{Language: test.language}, err: rejected}
		got := p.orAcceptingVariant(t.Context(), Submission{Path: file, Variant: Variant{name: test.variant}}, usual)
		if errors.Is(got.err, rejected) != test.isRejected {
			t.Errorf("%s: got %v", test.situation, got.err)
		}
	}
}
