package grader

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	lesson "isrgrade/cases/isr"
	"isrgrade/grader/result"
	reference "isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
	"isrgrade/runner"
)

// rulesRunner simulates a program: it parses its input and replies according to its rules. This
// lets a test grade thousands of programs. Real processes are tested end to end in cmd/isrgrade.
type rulesRunner struct {
	rules reference.Rules
	edit  func(call int, output string) runner.Outcome // nil leaves the output alone
	calls *int
}

func programOf(rules reference.Rules) *rulesRunner {
	return &rulesRunner{rules: rules, calls: new(int)}
}

func (r *rulesRunner) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	trace, err := theExercise().Parse("input", input)
	if err != nil {
		return runner.Outcome{}, fmt.Errorf("the program was given an invalid trace: %w", err)
	}
	var output strings.Builder
	for _, line := range replyLines(&r.rules, trace) {
		output.WriteString(line + "\n")
	}
	*r.calls++
	if r.edit != nil {
		return r.edit(*r.calls, output.String()), nil
	}
	return printed(output.String()), nil
}

// rulesWith returns the lesson's rules with the named mistakes applied.
func rulesWith(t testing.TB, ids ...string) reference.Rules {
	t.Helper()
	var chosen []mistakes.Mistake
	for _, id := range ids {
		mistake, found := mistakes.ByID(id)
		if !found {
			t.Fatalf("no mistake is called %s", id)
		}
		chosen = append(chosen, mistake)
	}
	return mistakes.Apply(chosen...)
}

func printed(output string) runner.Outcome {
	return runner.Outcome{Ending: runner.Exited, Stdout: []byte(output), StdoutBytes: int64(len(output))}
}

func (r *rulesRunner) Confinement() runner.Confinement {
	return runner.Confinement{Level: runner.LevelNone}
}

func (r *rulesRunner) Close() error { return nil }

// replyLines returns the lines that a program with these rules prints.
func replyLines(rules *reference.Rules, trace *cases.Trace) []string {
	config := reference.ReadConfig(&trace.Config)
	replies := rules.Run(&config, reference.AllFromGeneric(trace.Commands()))
	lines := make([]string, len(replies))
	for i := range replies {
		lines[i] = replies[i].String()
	}
	return lines
}

// makeBuiltIn builds the suite of built-in cases once.
var makeBuiltIn = sync.OnceValues(func() (*Suite, error) {
	found, err := theExercise().BuiltIn()
	if err != nil {
		return nil, err
	}
	return NewSuite(theExercise(), StageParts(&theExercise().Track, found))
})

func builtInSuite(t testing.TB) *Suite {
	t.Helper()
	suite, err := makeBuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	return suite
}

func gradeProgram(t testing.TB, suite *Suite, program runner.Runner) result.Result {
	t.Helper()
	result, err := suite.Grade(context.Background(), []runner.Runner{program}, Program{Name: "test"}, Options{Limits: runner.DefaultLimits()}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// theExercise returns the exercise that these tests grade.
var theExercise = sync.OnceValue(func() *gen.Exercise {
	exercise := lesson.Exercise()
	return &exercise
})
