//go:build unix

package grader

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
	"isrgrade/runner"
	"isrgrade/runner/driver"
	"isrgrade/runner/toolchain"
)

// fakeServer implements the protocol of package warm by delegating to its Runner.
type fakeServer struct {
	runner.Runner
	runs int
}

func (f *fakeServer) Run(ctx context.Context, spec runner.Spec, _ []byte, limits runner.Limits) (runner.Outcome, error) {
	fmt.Fprintln(spec.Stdin, "ready")
	for ; ; f.runs++ {
		var size int
		if _, err := fmt.Fscanln(spec.Stdin, &size); err != nil {
			return runner.Outcome{}, nil
		}
		input := make([]byte, size)
		_, _ = io.ReadFull(spec.Stdin, input)
		o, _ := f.Runner.Run(ctx, spec, input, limits)
		fmt.Fprintf(spec.Stdin, "0 0 0 0 %d 0\n%s", len(o.Stdout), o.Stdout)
	}
}

// traceRunner simulates the runs on traces, and really starts the others, which check Python and the program's syntax.
type traceRunner struct {
	runner.Runner
	sandbox runner.Runner
}

func (r traceRunner) Run(ctx context.Context, spec runner.Spec, input []byte, l runner.Limits) (runner.Outcome, error) {
	if bytes.Contains(input, []byte("REPLICAS")) {
		return r.Runner.Run(ctx, spec, input, l)
	}
	return r.sandbox.Run(ctx, spec, input, l)
}

// gradePython grades a simulated program as one in Python, so that it gets warm runs.
func gradePython(t *testing.T, suite *Suite, fresh runner.Runner, options Options) (result.Result, error) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip(err)
	}
	path := filepath.Join(t.TempDir(), "main.py")
	if err := os.WriteFile(path, []byte("print(input())\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	sandbox, err := runner.Open(t.Context(), runner.Options{Level: runner.LevelLimits})
	if err != nil {
		t.Fatal(err)
	}
	defer sandbox.Close()
	runners := []runner.Runner{traceRunner{fresh, sandbox}}
	return Pipeline(t.Context(), suite, runners, toolchain.Submission{Path: path}, options)
}

func TestFreshProcessesOverrideWarmRuns(t *testing.T) {
	right, wrong := gradertest.ProgramOf(isr.CorrectRules()), gradertest.ProgramOf(mistakes.Apply(mistakes.All()[0]))
	silent := gradertest.ProgramOf(isr.CorrectRules())
	silent.Edit = func(int, string) runner.Outcome { return runner.Outcome{} }
	for _, test := range []struct {
		name        string
		warm, fresh *gradertest.Program
		want        result.Verdict
		startsOver  bool
	}{
		{"right", right, right, result.Accepted, false},
		{"wrong", wrong, wrong, result.WrongAnswer, false},
		{"wrong only when warm", wrong, right, result.Accepted, true},
		{"right only when warm", right, silent, result.WrongAnswer, true},
	} {
		suite, server, fresh := builtInSuite(t), &fakeServer{Runner: test.warm}, &runLog{}
		options := Options{Limits: runner.DefaultLimits(), Warm: server}
		result, err := gradePython(t, suite, loggingRunner{test.fresh, fresh}, options)
		if err != nil || result.Verdict != test.want {
			t.Errorf("%s: verdict %v, %v; want %v", test.name, result.Verdict, err, test.want)
		}
		if startsOver := len(fresh.started) >= suite.Len(); startsOver != test.startsOver || server.runs < suite.Len()-1 {
			t.Errorf("%s: %d warm and %d fresh runs", test.name, server.runs, len(fresh.started))
		}
	}
}

// warmGrade runs the steps of a grade, with one program in warm runs and another in fresh ones.
func warmGrade(t *testing.T, suite *Suite, warm, fresh *gradertest.Program) (result.Result, int, error) {
	program := Program{Launch: driver.Launch{Interpreter: "/python", Main: "/main.py", Warm: driver.PythonWarm}, Spec: runner.Spec{Argv: []string{"/python", "/main.py"}, Env: []string{"PYTHONHASHSEED=0"}}}
	log := &runLog{}
	g := suite.Begin(t.Context(), []runner.Runner{loggingRunner{fresh, log}}, program, Options{Limits: runner.DefaultLimits(), Warm: &fakeServer{Runner: warm}})
	defer g.Close()
	runs, err := g.Run(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	runs, err = g.Confirm(t.Context(), runs, func(context.Context) (Program, error) { return program, nil })
	return g.Score(runs), len(log.started), err
}

func TestSampledNoPointIsLostOnAWarmRunAloneUnlessKnownMistakesPrintTheSame(t *testing.T) {
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	suite, err := NewSuite(gradertest.Exercise(), []Part{{ID: "a", Weight: 1, Cases: found[:30]}, {ID: "b", Weight: 1, Hidden: true, Cases: found[30:]}})
	if err != nil {
		t.Fatal(err)
	}
	right, wrong := gradertest.ProgramOf(isr.CorrectRules()), gradertest.ProgramOf(gradertest.RulesWith(t, "shrink-at-limit"))
	// The first run is fresh, and two passes and one failure are repeated.
	wantFresh := map[string]int{"right": 3, "wrong": 4}
	for name, program := range map[string]*gradertest.Program{"right": right, "wrong": wrong} {
		if r, fresh, err := warmGrade(t, suite, program, program); err != nil || fresh != wantFresh[name] || (r.Verdict == result.Accepted) != (program == right) {
			t.Errorf("%s: %s after %d fresh runs, %v", name, r.Verdict, fresh, err)
		}
	}
	for spoiled := range suite.Len() - 1 {
		if !tier.Sample(t, fmt.Sprint("case ", spoiled)) {
			continue
		}
		warm, runs := gradertest.ProgramOf(isr.CorrectRules()), 0
		warm.Edit = func(_ int, output string) runner.Outcome {
			if runs++; runs == spoiled+1 {
				output = strings.Replace(output, "LEO=", "LEO=77", 1)
			}
			return runner.Outcome{Stdout: []byte(output)}
		}
		if r, _, err := warmGrade(t, suite, warm, right); r.Verdict != result.Accepted && !errors.Is(err, ErrUnconfirmed) {
			t.Errorf("warm run %d alone costs points: %s, %v", spoiled, r.Score, err)
		}
	}
}

func TestADiagnosisThatWarmRunsMisledIsRepeatedAndKeepsTheScore(t *testing.T) {
	suite, right := builtInSuite(t), gradertest.ProgramOf(isr.CorrectRules())
	warm, runs := gradertest.ProgramOf(isr.CorrectRules()), 0
	warm.Edit = func(_ int, output string) runner.Outcome {
		if runs++; runs >= suite.Len() { // the first case is run fresh
			output = strings.Replace(output, "LEO=", "LEO=77", 1)
		}
		return runner.Outcome{Stdout: []byte(output)}
	}
	fresh := &runLog{}
	options := Options{Limits: runner.DefaultLimits(), Warm: &fakeServer{Runner: warm}}
	r, err := gradePython(t, suite, loggingRunner{right, fresh}, options)
	if err != nil || r.Verdict != result.Accepted || r.Counterexample != nil || runs <= suite.Len() || len(fresh.started) >= suite.Len() {
		t.Errorf("%s with the trace %v after %d warm and %d fresh runs, %v", r.Verdict, r.Counterexample, runs, len(fresh.started), err)
	}
}
