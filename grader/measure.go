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

// GetsFurther runs a program on the first visible case of each kind of failure in before, which is the result of
// another program on this suite. It reports whether the program passes one of them, or goes wrong only later.
func (s *Suite) GetsFurther(
	ctx context.Context, runners []runner.Runner, program Program, options Options, before result.Result,
) (bool, error) {
	kinds, first := map[[2]string]bool{}, map[string]result.CaseResult{}
	for _, c := range before.Cases {
		kind := [2]string{string(c.Verdict), c.Field}
		if !c.Hidden && c.Verdict != result.Accepted && !kinds[kind] {
			kinds[kind], first[c.Name] = true, c
		}
	}
	probes := s.Visible().Only(func(c cases.Case) bool { return first[c.Name].Name != "" })
	options.Warn = nil // the runs before have said why grading takes long
	after, err := probes.Measure(ctx, runners, program, options)
	return slices.ContainsFunc(after.Cases, func(c result.CaseResult) bool { return isFurther(c, first[c.Name]) }), err
}

// isFurther reports whether a run of a case went wrong later than one that failed, or not at all. The output of a run
// that reached a limit says little, so any run that ends by itself is further.
func isFurther(after, before result.CaseResult) bool {
	endsByItself := func(c result.CaseResult) bool {
		return c.Verdict == result.WrongAnswer || c.Verdict == result.RunTimeError
	}
	getsFurther := endsByItself(after) && (!endsByItself(before) || after.Line > before.Line)
	return after.Verdict == result.Accepted || getsFurther
}
