package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/runner"
)

// SmokeTest returns a smoke test: the suite's first two cases that expect output. They are enough to
// show whether a program reads this track's commands at all.
func (s *Suite) SmokeTest() *Suite {
	const enough = 2
	var names []string
	for i := range s.cases {
		if one := &s.cases[i]; len(one.Expected) > 0 && len(names) < enough {
			names = append(names, one.Name)
		}
	}
	return s.Only(func(one cases.Case) bool { return slices.Contains(names, one.Name) })
}

// Passes reports whether a program passes every case. It stops at the first failure and does not
// diagnose.
func (s *Suite) Passes(ctx context.Context, runners []runner.Runner, program Program, options Options) (bool, error) {
	options.FailFast = true
	runs, err := runAll(ctx, runners, program, s.cases, options, nil)
	return err == nil && len(runs) == len(s.cases) && !slices.ContainsFunc(runs, func(r trial.Run) bool { return r.Failed() }), err
}

// PassedNothing reports whether the program ran but passed no case and matched no known mistake. Such
// a program may have been written for another track.
func (r *Result) PassedNothing() bool {
	answered := r.Verdict == WrongAnswer || r.Verdict == RunTimeError
	return answered && len(r.Mistakes)+len(r.Behavior) == 0 &&
		!slices.ContainsFunc(r.Cases, func(one CaseResult) bool { return one.Verdict == Accepted })
}

// Visible returns the suite without its hidden cases.
func (s *Suite) Visible() *Suite {
	visible := s.Only(func(cases.Case) bool { return true })
	visible.cases = slices.DeleteFunc(visible.cases, func(one trial.Case) bool { return one.Hidden })
	return visible
}

// Score returns a program's points without diagnosing it. If options.HopelessAfter is set, it gives up on a
// program whose first cases all time out.
func (s *Suite) Score(ctx context.Context, runners []runner.Runner, program Program, options Options) (Points, error) {
	result, err := s.Measure(ctx, runners, program, options)
	return result.Score, err
}

// Measure is like [Suite.Score], but returns a whole result, without a diagnosis. A judge error is
// returned as an error.
func (s *Suite) Measure(ctx context.Context, runners []runner.Runner, program Program, options Options) (Result, error) {
	options.FailFast = false
	runs, err := runAll(ctx, runners, program, s.cases, options, nil)
	for i := range runs {
		if runs[i].Fault != nil {
			return Result{}, runs[i].Fault
		}
	}
	return s.score(program, runs, options.stopReason(err), options), err
}
