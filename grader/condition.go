package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/analysis/residual"
	"isrgrade/grader/internal/trial"
)

// findCondition looks for a [Condition] on the input, such as "a broker id is large", that all unexplained
// failures share. A failure is unexplained if the program prints something else than the named mistakes
// predict. It searches the given runs and the experimenter's, and returns nil if experiments confirm none.
func (s *Suite) findCondition(ctx context.Context, e *experimenter, named diagnosis.Hypothesis, runs []trial.Run) (*Condition, error) {
	if len(s.exercise.Conditions) == 0 || e.options.FailFast || e.timeouts > 0 || slices.ContainsFunc(runs, timedOut) {
		return nil, nil
	}
	runs = slices.Concat(runs, e.visibleRuns())
	// A hint already describes the rounding of large numbers, which would hide the condition of another fault.
	kept := hints.WithoutRoundedRuns(runs)
	roundsNumbers := len(kept) < len(runs)
	search := residual.Search{
		Exercise: s.exercise, Experimenter: e, RunsLeft: e.runsLeft,
		FailingPrefix: func(run *trial.Run) *cases.Trace { return s.failingPrefix(named, run) },
		Allowed: func(trace *cases.Trace) bool { // a fair trace needs nothing that the exercise leaves unspecified
			return s.exercise.Open.Fair(trace) && !(roundsNumbers && hints.HasLargeNumber(slices.Concat(trace.Expected()...)))
		},
	}
	found, err := search.Find(ctx, kept)
	if found == nil {
		return nil, err
	}
	hasOtherFaults := len(named) > 0 || roundsNumbers || e.options.skipDebugPrints
	usualCauses, sourceKeywords := found.SlipsIn(e.program.Language), found.Words
	return &Condition{
		ID: found.ID, Text: s.translate(found.Text), Failed: found.Failed, Of: found.Trials, Others: found.Controls,
		Besides: hasOtherFaults, Slips: usualCauses, Words: sourceKeywords,
	}, nil
}

// failingPrefix returns a run's trace up to the first reply that the named mistakes do not print, or nil if
// they reproduce the run. After a crash it returns the whole trace, because buffered replies may be lost.
func (s *Suite) failingPrefix(named diagnosis.Hypothesis, run *trial.Run) *cases.Trace {
	explained := !run.Failed()
	if len(named) > 0 {
		explained = !run.HasNonRuleFault() && slices.Equal(run.Replies, s.engine().Lines(named, run.Trace))
	}
	if explained {
		return nil
	}
	prefix := *run.Trace
	if first, found := s.divergence(named, run); found && !run.EndedBadly() {
		prefix.Steps = prefix.Steps[:run.CommandOf(first.Line)+1]
	}
	return &prefix
}
