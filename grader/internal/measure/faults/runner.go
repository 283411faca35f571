package faults

import (
	"context"
	"fmt"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/runner"
)

// Runner is a runner.Runner that starts no process. It parses the input and computes the replies with
// Player, a simulator of the program.
type Runner struct {
	Exercise  *gen.Exercise
	Simulator reference.Simulator
}

// Run answers one trace.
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
	return runner.Outcome{Ending: runner.Exited, Stdout: output, StdoutBytes: int64(len(output))}, nil
}

// Confinement reports that there is no sandbox.
func (Runner) Confinement() runner.Confinement { return runner.Confinement{Level: runner.LevelNone} }

// Close does nothing.
func (Runner) Close() error { return nil }

// Random returns count random traces, each with at most the given number of commands.
func Random(exercise *gen.Exercise, seed uint64, count, commands int) []*cases.Trace {
	traces := make([]*cases.Trace, count)
	for i := range traces {
		traces[i], _ = gen.Candidate(exercise, gen.Options{Seed: seed, Commands: commands}, i) // the options are valid
	}
	return traces
}

// Unseen returns thousands of traces that no diagnosis uses.
func Unseen(exercise *gen.Exercise) []*cases.Trace {
	return append(Random(exercise, 20_119, 2_000, 20), Random(exercise, 20_120, 100, 320)...)
}

// Differ reports whether two programs print different output for any of the traces.
func Differ(a, b reference.Simulator, traces []*cases.Trace) bool {
	var first, second reference.Reply
	for _, trace := range traces {
		a.Begin(&trace.Config)
		b.Begin(&trace.Config)
		for i := range trace.Steps {
			a.Step(&trace.Steps[i].Command, &first)
			b.Step(&trace.Steps[i].Command, &second)
			if !first.Equal(&second) {
				return true
			}
		}
	}
	return false
}
