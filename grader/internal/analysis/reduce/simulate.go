package reduce

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/trial"
)

// While shrinks a trace as a [Reducer] does, for as long as the function wanted accepts the result. It runs
// no program.
func While(exercise *gen.Exercise, trace *cases.Trace, wanted func(*cases.Trace) bool) *cases.Trace {
	r := Reducer{Exercise: exercise, Experimenter: &alwaysFailing{}, Allowed: wanted, best: failedRun(trace), tried: map[string]bool{}}
	for progress := true; progress; {
		progress, _ = r.round(context.Background()) // alwaysFailing returns no error
	}
	return r.best.Trace
}

// maxSteps limits the reductions of While. Two large numbers that depend on each other shrink very slowly.
const maxSteps = 200

// alwaysFailing stands for a program that fails on every trace.
type alwaysFailing struct{ steps int }

func (a *alwaysFailing) Spent() bool { return a.steps >= maxSteps }

func (a *alwaysFailing) Try(_ context.Context, _ bool, traces ...*cases.Trace) ([]trial.Run, error) {
	a.steps++
	return []trial.Run{failedRun(traces[0])}, nil
}

func failedRun(trace *cases.Trace) trial.Run {
	return trial.Run{Case: trial.Case{Case: cases.Case{Trace: trace}, Input: trace.Input()}, Verdict: trial.WrongAnswer}
}

// Variations returns the valid traces in which one number of the given trace, which may be nil, is slightly
// different.
func Variations(trace *cases.Trace) []*cases.Trace {
	if trace == nil {
		return nil
	}
	var all []*cases.Trace
	for _, n := range Numbers(trace) {
		for _, change := range []int64{1, -1, 2} {
			if value := n.Get(trace) + change; value >= n.Min {
				all = append(all, n.With(trace, value))
			}
		}
	}
	return slices.DeleteFunc(all, func(variation *cases.Trace) bool { return variation == nil })
}
