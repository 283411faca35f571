package grader

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/hints"
	"isrgrade/grader/internal/trial"
)

// askedForRemaining is how many traces are tried on which no named mistake shows.
const askedForRemaining = 24

// lookCloser asks the program about what no named mistake explains: the smallest trace of
// that alone.
func (s *Suite) lookCloser(ctx context.Context, experimenter *experimenter, result *Result, named diagnosis.Set, runs []trial.Run) error {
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

// describeShown makes the description of the residual one of the fault that its trace shows.
func (s *Suite) describeShown(ctx context.Context, experimenter *experimenter, result *Result, named diagnosis.Set, trace *cases.Trace, runs []trial.Run) error {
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

// remainingTrace gives the smallest trace found on which the program fails though no
// mistake of the set shows on it; nil when there is none to be had.
func (s *Suite) remainingTrace(ctx context.Context, experimenter *experimenter, named diagnosis.Set, runs []trial.Run) (*Counterexample, error) {
	silent := func(trace *cases.Trace) bool { return !s.engine().Shows(named, trace) }
	failing := smallestOf(runs, silent)
	if failing == nil {
		asked, err := s.askSilent(ctx, experimenter, silent)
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

// askSilent runs the program on fresh traces on which nothing named shows.
func (s *Suite) askSilent(ctx context.Context, experimenter *experimenter, silent func(*cases.Trace) bool) ([]trial.Run, error) {
	var asked []*cases.Trace
	for _, trace := range s.engine().Random(0) {
		if len(asked) < askedForRemaining && silent(trace) {
			asked = append(asked, trace)
		}
	}
	if len(asked) == 0 || experimenter.Spent() {
		return nil, nil
	}
	return experimenter.Try(ctx, false, asked...)
}

// smallestOf gives the run with the smallest input of those that gave a wrong answer on a
// trace that is wanted and may be shown.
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
