package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// SmokeTest returns a suite of this suite's first two cases that expect output. They are enough to
// show whether a program reads this track's commands at all.
func (s *Suite) SmokeTest() *Suite {
	const size = 2
	var names []string
	for i := range s.cases {
		if c := &s.cases[i]; len(c.Expected) > 0 && len(names) < size {
			names = append(names, c.Name)
		}
	}
	return s.Only(func(c cases.Case) bool { return slices.Contains(names, c.Name) })
}

// Visible returns the suite without its hidden cases.
func (s *Suite) Visible() *Suite {
	visible := s.Only(func(cases.Case) bool { return true })
	visible.cases = slices.DeleteFunc(visible.cases, func(c trial.Case) bool { return c.Hidden })
	return visible
}

// Measure returns a program's result without diagnosing it. If options.HopelessAfter is set, it gives up on a
// program that times out in that many of its first cases. A judge error is returned as an error.
func (s *Suite) Measure(ctx context.Context, runners []runner.Runner, program Program, options Options) (result.Result, error) {
	options.FailFast = false
	runs, err := runAll(ctx, runners, program, s.cases, options, nil)
	if fault := trial.FirstJudgeError(runs); fault != nil {
		return result.Result{}, fault
	}
	return s.score(program, runs, options.stopReason(runs, err), options), err
}
