package reduce

import (
	"context"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// ShrinkWhile shrinks a trace as a [Reducer] does, for as long as the function wanted accepts the result. It runs
// no program: it uses a Reducer with a stand-in that fails on every trace.
func ShrinkWhile(exercise *gen.Exercise, trace *cases.Trace, wanted func(*cases.Trace) bool) *cases.Trace {
	r := Reducer{Exercise: exercise, Experimenter: &alwaysFailing{}, Allowed: wanted}
	r.best, r.tried = failedRun(trace), map[inputDigest]bool{}
	for progress := true; progress; {
		progress, _ = r.runRound(context.Background()) // The only error is errSpent.
	}
	return r.best.Trace
}

// maxSteps limits how many smaller traces ShrinkWhile accepts. Without a limit, two large numbers that depend on each other
// would be lowered in turn, in a great many small steps.
const maxSteps = 200

// alwaysFailing stands for a program that fails on every trace.
type alwaysFailing struct{ steps int }

func (a *alwaysFailing) Spent() bool { return a.steps >= maxSteps }

func (a *alwaysFailing) Try(_ context.Context, _ bool, traces ...*cases.Trace) ([]trial.Run, error) {
	a.steps++
	return []trial.Run{failedRun(traces[0])}, nil
}

func failedRun(trace *cases.Trace) trial.Run {
	return trial.Run{Case: trial.Case{Case: cases.Case{Trace: trace}, Input: trace.Input()}, Verdict: result.WrongAnswer}
}
