package explain

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/residual"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

var failureCondition = &analysis{
	name: "condition",
	doc:  "looks for a condition on the input that all unexplained failures meet",
	when: func(p *pass) bool {
		return p.isWrong() && !p.exact && p.Step == nil && !p.hasLikelyMistake() || p.passed() && p.Counterexample != nil && !p.onlySize
	},
	run: func(ctx context.Context, p *pass) (err error) {
		if p.passed() {
			p.FailsWhen, err = p.inAnyOrder().findCondition(ctx, nil /* named */, nil /* runs */)
			return err
		}
		p.FailsWhen, err = p.findCondition(ctx, p.shownFaults(), slices.Concat(p.runs, p.probeRuns))
		return err
	},
}

// hasLikelyMistake reports whether the report names a mistake that is not certain. In that case no condition is searched for. A
// condition describes the failures that the named mistakes do not predict. If the program's real fault differs slightly from
// the named mistake, such failures can occur on any trace that triggers it. They are too rare for a few dozen experiments to
// find, so the experiments could confirm a false condition.
func (p *pass) hasLikelyMistake() bool {
	return slices.ContainsFunc(p.Mistakes, func(claim result.Claim) bool { return claim.IsShown() && !claim.Certain })
}

// findCondition looks for a [result.Condition] on the input, such as "a broker id is large", that all unexplained
// failures share. A failure is unexplained if the program prints something else than the named mistakes
// predict. It searches the given runs and the experimenter's, and returns nil if experiments confirm none.
func (p *pass) findCondition(ctx context.Context, named diagnosis.Hypothesis, runs []trial.Run) (*result.Condition, error) {
	if len(p.exercise.Conditions) == 0 || p.FailFast || p.timeouts > 0 || slices.ContainsFunc(runs, trial.TimedOut) {
		return nil, nil
	}
	runs = slices.Concat(runs, p.visibleRuns())
	kept := p.withinSize(runs)
	search := residual.Search{
		Exercise: p.exercise, Experimenter: p.Experimenter, RunsLeft: p.runsLeft,
		FailingPrefix: func(run *trial.Run) *cases.Trace { return p.failingPrefix(named, run) },
		Allowed: func(trace *cases.Trace) bool { // a fair trace needs nothing that the exercise leaves unspecified
			return p.exercise.Open.Fair(trace) && !p.isTooLarge(trace)
		},
	}
	found, err := search.Find(ctx, kept)
	if found == nil {
		return nil, err
	}
	hasOtherFaults := len(named) > 0 || len(p.Findings) > 0 || p.SkipDebugPrints
	return &result.Condition{
		ID: found.ID, Text: p.translate(found.Text), Failed: found.Failed, Of: found.Trials, Others: found.Controls,
		Besides: hasOtherFaults, Slips: found.SlipsIn(p.Scored.Language),
	}, nil
}

// failingPrefix returns a run's trace up to the first reply that the named mistakes do not print, or nil if
// they reproduce the run. After a crash it returns the whole trace, because buffered replies may be lost.
func (p *pass) failingPrefix(named diagnosis.Hypothesis, run *trial.Run) *cases.Trace {
	explained := !run.Failed()
	if len(named) > 0 {
		explained = !run.HasNonRuleFault() && slices.Equal(run.Replies, p.Engine().Lines(named, run.Trace))
	}
	if explained {
		return nil
	}
	prefix := *run.Trace
	if first, found := p.divergence(named, run); found && !run.EndedBadly() {
		prefix.Steps = prefix.Steps[:run.CommandOf(first.Line)+1]
	}
	return &prefix
}
