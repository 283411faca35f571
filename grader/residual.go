package grader

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
)

// maxResidualTraces limits the random traces that are run to isolate the residual, that is, the failures
// that no named mistake explains.
const maxResidualTraces = 24

// isolateResidual looks for the smallest trace on which the program fails although none of the named
// mistakes is triggered. It then updates result.Remaining so that the description matches that trace.
func (s *Suite) isolateResidual(ctx context.Context, experimenter *experimenter, result *Result, named diagnosis.Hypothesis, runs []trial.Run) error {
	trace := result.Counterexample
	if len(named) > 0 {
		found, err := s.remainingTrace(ctx, experimenter, named, runs)
		if err != nil {
			return err
		}
		result.Remaining.Counterexample, trace = found, found
	}
	if trace == nil || trace.Verdict != WrongAnswer {
		return nil
	}
	shown, err := s.exercise.Parse("counterexample", []byte(trace.Trace))
	if err != nil {
		return fmt.Errorf("read a counterexample: %w", err)
	}
	return s.describeShown(ctx, experimenter, result, named, shown, runs)
}

// describeShown rewrites result.Remaining if it describes a field that is not wrong on trace.
func (s *Suite) describeShown(ctx context.Context, experimenter *experimenter, result *Result, named diagnosis.Hypothesis, trace *cases.Trace, runs []trial.Run) error {
	run, err := experimenter.once(ctx, trace)
	if err != nil {
		return err
	}
	first, found := s.divergence(named, &run)
	if !found || slices.Contains(first.Fields, result.Remaining.Field) {
		return nil
	}
	described := cmp.Or(s.remaining(named, runs, first.Fields...), s.remaining(named, []trial.Run{run}))
	described.Counterexample, result.Remaining = result.Remaining.Counterexample, described
	s.keepExample(result, named, runs)
	return nil
}

// remainingTrace returns the smallest failing trace found that triggers no named mistake, or nil.
func (s *Suite) remainingTrace(ctx context.Context, experimenter *experimenter, named diagnosis.Hypothesis, runs []trial.Run) (*Counterexample, error) {
	silent := func(trace *cases.Trace) bool { return !s.engine().Shows(named, trace) }
	failing := smallestOf(runs, silent)
	if failing == nil {
		asked, err := s.runSilent(ctx, experimenter, silent)
		if err != nil {
			return nil, err
		}
		failing = smallestOf(hints.BesidesRounding(asked), silent)
	}
	if failing == nil {
		return nil, nil
	}
	return s.reduce(ctx, experimenter, failing, silent, nil)
}

// runSilent runs the program on random traces for which the function silent reports true, which are the
// traces that trigger no named mistake.
func (s *Suite) runSilent(ctx context.Context, experimenter *experimenter, silent func(*cases.Trace) bool) ([]trial.Run, error) {
	var asked []*cases.Trace
	for _, trace := range s.engine().Random(0) {
		if len(asked) < maxResidualTraces && silent(trace) {
			asked = append(asked, trace)
		}
	}
	if len(asked) == 0 || experimenter.Spent() {
		return nil, nil
	}
	return experimenter.Try(ctx, false, asked...)
}

// smallestOf returns the run with the smallest input among the short, visible runs that gave a wrong answer.
// It considers only traces for which the function wanted reports true.
func smallestOf(runs []trial.Run, wanted func(*cases.Trace) bool) *trial.Run {
	var smallest *trial.Run
	for i := range runs {
		r := &runs[i]
		shown := r.Verdict == trial.WrongAnswer && r.First != nil && !r.Long && !r.Hidden
		if shown && (smallest == nil || len(r.Input) < len(smallest.Input)) && wanted(r.Trace) {
			smallest = r
		}
	}
	return smallest
}
