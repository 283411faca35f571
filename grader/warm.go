package grader

import (
	"cmp"
	"context"
	"slices"

	"isrgrade/grader/internal/analysis/warm"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
)

// gradeWarm grades the program using warm runs, which reuse a running Python interpreter or JVM, if
// options.Warm allows that. It then repeats some of the runs in fresh processes: the failures that the
// report will show, and a sample of the passed cases. If any of them behaves differently, it grades the
// program again using only fresh processes.
func (s *Suite) gradeWarm(ctx context.Context, runners []runner.Runner, program Program, options Options, progress func()) (Result, error) {
	var session *warm.Session
	switch {
	case options.Warm == nil:
	case s.hasHiddenCases():
		debuglog.Fallback(ctx, "warm runs", "the suite has hidden cases")
	default:
		hosts := warm.Hosts{First: options.Warm, Open: options.OpenWarm, Max: len(runners)}
		session = warm.NewSession(ctx, hosts, program.Launch, program.Spec, options.Limits)
	}
	if session == nil {
		return s.grade(ctx, runners, program, options, progress)
	}
	end := debuglog.Phase(ctx, "grade with warm runs")
	result, err := s.grade(ctx, session.Wrap(runners), program, options, progress)
	session.Close()
	end()
	if err != nil || session.Confirm(ctx, runners[0], s.inputsToConfirm(result), options.Limits) {
		return result, err
	}
	if ctx.Err() != nil {
		return result, ctx.Err()
	}
	defer debuglog.Phase(ctx, "grade again with fresh processes")()
	options.announce("running each case in a new process")
	return s.grade(ctx, runners, program, options, nil)
}

// inputsToConfirm returns the inputs of the failures that a result shows in detail, and of the
// passed cases of median and greatest length.
func (s *Suite) inputsToConfirm(result Result) [][]byte {
	var shown, passed [][]byte
	for _, ran := range result.Cases {
		at := slices.IndexFunc(s.cases, func(c trial.Case) bool { return c.Name == ran.Name && c.Stage == ran.Stage })
		if ran.Verdict == Accepted {
			passed = append(passed, s.cases[at].Input)
		} else if ran.Evidence != nil {
			shown = append(shown, s.cases[at].Input)
		}
	}
	for _, example := range result.Examples() {
		if c, err := s.CounterexampleCase(example.Counterexample); err == nil {
			shown = append(shown, c.Input)
		}
	}
	if len(passed) == 0 {
		return shown
	}
	slices.SortStableFunc(passed, func(a, b []byte) int { return cmp.Compare(len(a), len(b)) })
	return append(shown, passed[len(passed)/2], passed[len(passed)-1])
}
