package grader

import (
	"context"
	"maps"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/analysis/residual"
	"isrgrade/grader/internal/trial"
)

// findCondition returns the narrowest condition without which the program prints what the named mistakes
// print, or nil if experiments confirm none. The runs are those that the experimenter did not make.
func (s *Suite) findCondition(ctx context.Context, e *experimenter, named diagnosis.Hypothesis, runs []trial.Run) (*Condition, error) {
	if len(s.exercise.Conditions) == 0 || e.options.FailFast || e.hung > 0 || slices.ContainsFunc(runs, hangs) {
		return nil, nil
	}
	runs = slices.Clone(runs)
	for _, input := range slices.Sorted(maps.Keys(e.made)) {
		runs = append(runs, *e.made[input])
	}
	// A hint already describes the rounding of large numbers, which would hide the condition of another fault.
	kept := hints.BesidesRounding(runs)
	rounds := len(kept) < len(runs)
	search := residual.Search{
		Exercise: s.exercise, Experimenter: e, Runs: e.runs,
		Failure: func(run *trial.Run) *cases.Trace { return s.failingStart(named, run) },
		Allowed: func(trace *cases.Trace) bool {
			return s.exercise.Open.Fair(trace) && (!rounds || len(hints.WithSmallNumbers([]trial.Run{{Case: experiment(trace, false)}})) > 0)
		},
	}
	found, err := search.Find(ctx, kept)
	if found == nil {
		return nil, err
	}
	return &Condition{
		ID: found.ID, Text: s.prose(found.Text), Failed: found.Failed, Of: found.Of, Others: found.Others,
		Besides: len(named) > 0 || rounds || e.options.skipDebugPrints, Slips: found.SlipsIn(e.program.Language), Words: found.Words,
	}, nil
}

// failingStart returns a run's trace up to the first reply that the named mistakes do not print, or nil if
// they reproduce the run. After a crash it returns the whole trace, because buffered replies may be lost.
func (s *Suite) failingStart(named diagnosis.Hypothesis, run *trial.Run) *cases.Trace {
	if len(named) == 0 && !run.Failed() || len(named) > 0 && !run.Noisy() && slices.Equal(run.Replies, s.engine().Lines(named, run.Trace)) {
		return nil
	}
	start := *run.Trace
	if first, found := s.divergence(named, run); found && !run.EndedBadly() {
		start.Steps = start.Steps[:run.CommandOf(first.Line)+1]
	}
	return &start
}
