package mistakesearch

import (
	"context"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/analysis/stored"
	"isrgrade/reference"
)

// ShortestTrace returns a trace that exposes a mistake, or nil if there is none in the bounded models of exercise.Search,
// which are small enough to be searched exhaustively. It uses the trace that is stored in the repository if there is one, and
// searches otherwise.
//
// The trace is the shortest in those models, but a shorter one may exist outside them. For example, the trace of the mistake
// hw-above-log in the track failover has four commands. With a single broker three would suffice, but no model has just one
// broker.
func ShortestTrace(ctx context.Context, exercise *gen.Exercise, mutation reference.Mutation) (*cases.Trace, error) {
	if trace, err := stored.Shortest(&exercise.Track, mutation); trace != nil || err != nil {
		return trace, err
	}
	found, err := gen.Shortest(ctx, exercise, mutation)
	if err != nil {
		return nil, fmt.Errorf("search a shortest trace: %w", err)
	}
	return found.Trace, nil
}

// WithDistinctNumbers returns the version of a mistake's trace that is shown to people. It has the same commands, but its
// times and offsets are made to differ from each other, as far as the trace then still exposes the mistake. A reader can thus
// tell where each number in a reply comes from.
func WithDistinctNumbers(exercise *gen.Exercise, mutation reference.Mutation, trace *cases.Trace) *cases.Trace {
	mutants := []reference.Simulator{exercise.NewSimulator(mutation)}
	return reduce.WithDistinctNumbers(exercise, trace, mutants, func(*cases.Trace) bool { return true }).WithReplies()
}

// Example is a small trace that exposes a mistake. It is fair to every program: its expected output does
// not depend on anything that the dialect leaves unspecified, which
// exercise.Open describes.
type Example struct {
	*cases.Trace      // nil if none is known
	Shortest     bool // no shorter trace shows the mistake
}

// Example returns the example trace of a mistake. The result is cached, so every call returns the same
// trace.
func (e *Engine) Example(ctx context.Context, mutation Mutation) (Example, error) {
	if cached, found := e.examples.Load(mutation); found {
		return cached.(Example), nil
	}
	shortest, err := ShortestTrace(ctx, e.exercise, mutation)
	if err != nil {
		return Example{}, err
	}
	example := Example{Trace: shortest, Shortest: true}
	if shortest != nil && !e.exercise.Open.Fair(shortest) {
		if example.Trace, err = e.fairExample(mutation, shortest); err != nil {
			return Example{}, err
		}
		example.Shortest = example.Trace != nil && len(example.Steps) == len(shortest.Steps)
	}
	cached, _ := e.examples.LoadOrStore(mutation, example)
	return cached.(Example), nil
}

// storedExample is like Example, but returns nil instead of searching for a shortest trace.
func (e *Engine) storedExample(ctx context.Context, mutation Mutation) (*cases.Trace, error) {
	if _, cached := e.examples.Load(mutation); !cached {
		trace, err := stored.Shortest(&e.exercise.Track, mutation)
		if trace == nil {
			return nil, err
		}
	}
	example, err := e.Example(ctx, mutation)
	return example.Trace, err
}

// fairExample returns a fair example of a mistake whose shortest trace is not fair. It first tries to adapt
// the shortest trace to the dialect. Failing that, it reduces the built-in cases that expose the mistake
// and returns the smallest result.
func (e *Engine) fairExample(mutation Mutation, shortest *cases.Trace) (*cases.Trace, error) {
	shows := func(trace *cases.Trace) bool {
		return trace != nil && e.exercise.Open.Fair(trace) && e.Shows(Hypothesis{mutation}, trace)
	}
	if trace := e.exercise.Open.Adapt(shortest); shows(trace) {
		return trace.WithReplies(), nil
	}
	all, err := e.exercise.BuiltIn()
	var best *cases.Trace
	for _, c := range slices.DeleteFunc(all, func(c cases.Case) bool { return !shows(c.Trace) }) {
		trace := cases.NewTrace(c.Trace.Model, c.Trace.Config, c.Trace.Commands())
		// Make the example state every header line, even those that the case omits.
		trace.Config.Absent = nil
		if trace = reduce.DropCommands(trace, shows); best == nil || len(trace.Steps) < len(best.Steps) {
			best = trace.WithReplies()
		}
	}
	return best, err
}

// ShrinkWhile makes a trace as small as the examples of a report, for as long as the function wanted accepts the result.
func ShrinkWhile(exercise *gen.Exercise, trace *cases.Trace, wanted func(*cases.Trace) bool) *cases.Trace {
	return reduce.ShrinkWhile(exercise, trace, wanted)
}
