//go:build unix

package grader

import (
	"context"
	"fmt"
	"io"
	"testing"

	"isrgrade/internal/driver"
	reference "isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
	"isrgrade/runner"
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

func TestFreshProcessesOverrideWarmRuns(t *testing.T) {
	right, wrong := programOf(reference.CorrectRules()), programOf(mistakes.Apply(mistakes.All()[0]))
	silent := programOf(reference.CorrectRules())
	silent.edit = func(int, string) runner.Outcome { return runner.Outcome{} }
	program := Program{Launch: driver.Launch{Interpreter: "/python", Main: "/main.py", Warm: driver.PythonWarm}, Spec: runner.Spec{Argv: []string{"/python", "/main.py"}, Env: []string{"PYTHONHASHSEED=0"}}}
	for _, test := range []struct {
		name        string
		warm, fresh *rulesRunner
		want        Verdict
		startsOver  bool
	}{
		{"right", right, right, Accepted, false},
		{"wrong", wrong, wrong, WrongAnswer, false},
		{"wrong only when warm", wrong, right, Accepted, true},
		{"right only when warm", right, silent, WrongAnswer, true},
	} {
		suite, server, fresh := builtInSuite(t), &fakeServer{Runner: test.warm}, &runLog{}
		options := Options{Limits: runner.DefaultLimits(), Warm: server}
		result, err := suite.Grade(t.Context(), []runner.Runner{loggingRunner{test.fresh, fresh}}, program, options, nil)
		if err != nil || result.Verdict != test.want {
			t.Errorf("%s: verdict %v, %v; want %v", test.name, result.Verdict, err, test.want)
		}
		if startsOver := len(fresh.started) >= suite.Len(); startsOver != test.startsOver || server.runs < suite.Len()-1 {
			t.Errorf("%s: %d warm and %d fresh runs", test.name, server.runs, len(fresh.started))
		}
	}
}

func TestSuiteWithHiddenCasesIsNotRunWarm(t *testing.T) {
	found, err := theExercise().BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	suite, err := NewSuite(theExercise(), []Part{{ID: "a", Weight: 1, Cases: found[:20]}, {ID: "b", Weight: 1, Hidden: true, Cases: found[20:21]}})
	if err != nil {
		t.Fatal(err)
	}
	right := programOf(reference.CorrectRules())
	server := &fakeServer{Runner: right}
	program := Program{Launch: driver.Launch{Interpreter: "/python", Main: "/main.py", Warm: driver.PythonWarm}, Spec: runner.Spec{Argv: []string{"/python", "/main.py"}, Env: []string{"PYTHONHASHSEED=0"}}}
	if result, err := suite.Grade(t.Context(), []runner.Runner{right}, program, Options{Warm: server}, nil); err != nil || result.Verdict != Accepted || server.runs > 0 {
		t.Errorf("verdict %v, %v, after %d warm runs", result.Verdict, err, server.runs)
	}
}
