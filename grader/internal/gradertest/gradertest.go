// Package gradertest simulates programs of the track isr for the tests of grading and of the diagnosis.
package gradertest

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	lesson "isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
	"isrgrade/runner"
)

// Program simulates a program: it parses its input and replies according to its rules. This
// lets a test grade thousands of programs. Real processes are tested end to end in cmd/isrgrade.
type Program struct {
	rules isr.Rules
	Edit  func(call int, output string) runner.Outcome // nil leaves the output alone
	Calls *int                                         // the number of runs so far
}

// ProgramOf returns a program that follows the given rules.
func ProgramOf(rules isr.Rules) *Program {
	return &Program{rules: rules, Calls: new(int)}
}

// Run replies to a trace without starting a process.
func (r *Program) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	trace, err := Exercise().Parse("input", input)
	if err != nil {
		return runner.Outcome{}, fmt.Errorf("the program was given an invalid trace: %w", err)
	}
	var output strings.Builder
	for _, line := range ReplyLines(&r.rules, trace) {
		output.WriteString(line + "\n")
	}
	*r.Calls++
	if r.Edit != nil {
		return r.Edit(*r.Calls, output.String()), nil
	}
	return Printed(output.String()), nil
}

// RulesWith returns the lesson's rules with the named mistakes applied.
func RulesWith(t testing.TB, ids ...string) isr.Rules {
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

// Printed returns the outcome of a run that printed output and exited normally.
func Printed(output string) runner.Outcome {
	return runner.Outcome{Ending: runner.Exited, Stdout: []byte(output), StdoutBytes: int64(len(output))}
}

// Confinement reports that there is no sandbox.
func (r *Program) Confinement() runner.Confinement {
	return runner.Confinement{Level: runner.LevelNone}
}

// Close does nothing.
func (r *Program) Close() error { return nil }

// ReplyLines returns the lines that a program with these rules prints.
func ReplyLines(rules *isr.Rules, trace *cases.Trace) []string {
	config := isr.ReadConfig(&trace.Config)
	replies := rules.Run(&config, isr.AllFromGeneric(trace.Commands()))
	lines := make([]string, len(replies))
	for i := range replies {
		lines[i] = replies[i].String()
	}
	return lines
}

// Exercise returns the exercise that the programs solve.
var Exercise = sync.OnceValue(func() *gen.Exercise {
	exercise := lesson.Exercise()
	return &exercise
})

// Run runs a program on a case, and judges its output.
func Run(t testing.TB, program runner.Runner, c cases.Case) trial.Run {
	t.Helper()
	run := trial.Run{Case: trial.NewCase(c), Limits: runner.DefaultLimits()}
	outcome, err := program.Run(t.Context(), runner.Spec{}, run.Input, run.Limits)
	if err != nil {
		t.Fatal(err)
	}
	run.Outcome = outcome
	run.Outcome.Stdout = nil // grading keeps only the lines
	run.Judge(outcome.Stdout, false /* strict */)
	return run
}
