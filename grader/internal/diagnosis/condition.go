package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/residual"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
)

// hasLikelyMistake reports whether the report names a mistake that is not certain. In that case no condition is searched for. A
// condition describes the failures that the named mistakes do not predict. If the program's real fault differs slightly from
// the named mistake, such failures can occur on any trace that triggers it. They are too rare for a few dozen experiments to
// find, so the experiments could confirm a false condition.
func (e explanation) hasLikelyMistake() bool {
	return slices.ContainsFunc(e.Mistakes, func(claim result.Claim) bool { return claim.IsShown() && !claim.Certain })
}

// findCondition looks for a [result.Condition] on the input, such as "a broker id is large", that all unexplained
// failures share. A failure is unexplained if the program prints something else than the named mistakes
// predict. It searches the given runs and the experimenter's, and returns nil if experiments confirm none.
func (s *subject) findCondition(
	ctx context.Context, e explanation, runs []trial.Run, size sizeFault,
) (*result.Condition, error) {
	if e.coverage.isExact() || e.hasLikelyMistake() || !s.begin(ctx, "condition") {
		return nil, nil
	}
	if len(s.exercise.Conditions) == 0 || s.FailFast || s.timeouts > 0 || slices.ContainsFunc(runs, trial.TimedOut) {
		return nil, nil
	}
	named := s.shownFaults(e)
	search := residual.Search{
		Exercise: s.exercise, Experimenter: s.Experimenter, RunsLeft: s.runsLeft,
		FailingPrefix: func(run *trial.Run) *cases.Trace { return s.failingPrefix(named, run) },
		Allowed: func(trace *cases.Trace) bool { // a fair trace needs nothing that the exercise leaves unspecified
			return s.exercise.Open.Fair(trace) && !size.isTooLarge(trace)
		},
	}
	found, err := search.Find(ctx, size.within(slices.Concat(runs, s.visibleRuns())))
	if found == nil {
		return nil, err
	}
	hasOtherFaults := len(named) > 0 || len(size.findings) > 0 || !s.Tolerance.IsZero()
	return &result.Condition{
		ID: found.ID, Text: s.translate(found.Text), Failed: found.Failed, Of: found.Trials, Others: found.Controls,
		Besides: hasOtherFaults, Slips: found.SlipsIn(s.Scored.Language),
	}, nil
}

// failingPrefix returns a run's trace up to the first reply that the named mistakes do not print, or nil if
// they reproduce the run. After a crash it returns the whole trace, because buffered replies may be lost.
func (s *subject) failingPrefix(named mistakesearch.Hypothesis, run *trial.Run) *cases.Trace {
	explained := !run.Failed()
	if len(named) > 0 {
		explained = !run.HasNonRuleFault() && slices.Equal(run.Replies, s.Engine().Lines(named, run.Trace))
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
