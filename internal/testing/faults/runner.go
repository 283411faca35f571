package faults

import (
	"context"
	"fmt"

	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/runner"
)

// Runner is a runner.Runner that starts no process. It parses the input and computes the replies with
// a simulator of the program.
type Runner struct {
	Exercise  *gen.Exercise
	Simulator reference.Simulator
	Output    OutputFault
}

// Run parses input as a trace, and returns the simulator's replies as the standard output of a program.
func (r Runner) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	trace, err := r.Exercise.Parse("input", input)
	if err != nil {
		return runner.Outcome{}, fmt.Errorf("a program was given an invalid trace: %w", err)
	}
	var output []byte
	for _, lines := range trace.RepliesOf(r.Simulator) {
		for _, line := range lines {
			output = append(append(output, line...), '\n')
		}
	}
	return r.Output.outcomeOf(output), nil
}

// Confinement reports that there is no sandbox.
func (Runner) Confinement() runner.Confinement { return runner.Confinement{Level: runner.LevelNone} }

// Close does nothing.
func (Runner) Close() error { return nil }
