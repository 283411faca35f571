package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
)

// addTraces gives each fault of the result its trace, and describes what the faults do not explain. The
// edits are those behind result.Behavior. If describe is false, the residual is not described.
func (f traceFinder) addTraces(ctx context.Context, result *Result, edits diagnosis.Hypothesis, runs []trial.Run, describe bool) error {
	if err := f.showClaims(ctx, result.Mistakes); err != nil {
		return err
	}
	if err := f.showBehaviors(ctx, result.Behavior, edits); err != nil {
		return err
	}
	if err := f.addStep(ctx, result, runs, edits); err != nil {
		return err
	}
	// The report does not describe a mistake that is not shown, so such a mistake explains nothing.
	named := f.named
	for _, claim := range result.Mistakes {
		if !claim.IsShown() {
			named = named.Except(diagnosis.Hypothesis{f.madeOf(claim)})
		}
	}
	if describe && !f.exact {
		result.Remaining = f.remaining(named, runs)
		f.keepExample(result, named, runs)
	}
	var err error
	if len(result.Examples()) == 0 {
		result.Counterexample, err = f.reduceSmallest(ctx, f.experimenter, runs)
	}
	// In an unfinished program, the residual is the step's fault or belongs to a later stage.
	if err == nil && result.Remaining != nil && result.Step == nil {
		err = f.isolateResidual(ctx, f.experimenter, result, named, runs)
	}
	if all := result.Examples(); len(all) > 0 && all[len(all)-1].Fault != FaultCrash {
		result.Counterexample = all[0].Counterexample
	}
	if err == nil && !f.exact && result.Step == nil {
		result.FailsWhen, err = f.findCondition(ctx, f.experimenter, named, slices.Concat(runs, f.probed))
	}
	return err
}

// reduceSmallest reduces the smallest failing case of the first failed stage. It returns nil if there is no
// such case, for example because the program only times out.
func (s *Suite) reduceSmallest(ctx context.Context, experimenter *experimenter, runs []trial.Run) (*Counterexample, error) {
	smallest := smallestFailure(runs)
	if smallest == nil {
		return nil, nil
	}
	return s.reduce(ctx, experimenter, smallest, s.noLaterThan(smallest.Stage, smallest.Trace), nil)
}

// smallestFailure returns the failed run with the smallest input in the first failed stage. It
// considers only wrong answers and crashes, which are quick to repeat.
func smallestFailure(runs []trial.Run) *trial.Run {
	var smallest *trial.Run
	stage := firstFailedStage(runs)
	for i := range runs {
		r := &runs[i]
		if r.Stage != stage {
			continue
		}
		quick := r.Verdict == trial.WrongAnswer || r.Verdict == trial.RunTimeError && r.First != nil
		if r.Public && slices.Equal(r.Canonical, r.Expected) { // only the strict comparison fails
			continue
		}
		if quick && (smallest == nil || len(r.Input) < len(smallest.Input)) {
			smallest = r
		}
	}
	return smallest
}

func newCounterexample(run *trial.Run, minimal string) *Counterexample {
	c := &Counterexample{
		Trace: run.Trace.WithReplies().String(), Commands: len(run.Trace.Steps), Minimal: minimal,
		Expected: run.Expected, Actual: linesUpTo(run.Lines, len(run.Expected)), Verdict: Verdict(run.Verdict),
		Reasoning: reasoningBetween(run.Trace, 0, len(run.Trace.Steps)-1),
		Stderr:    hints.StderrTail(run.Outcome.Stderr, maxStderrLines),
	}
	if run.First != nil {
		c.Line, c.Field, c.Command = run.First.Line+1, run.Trace.Model.Word(run.First.Field), commandText(run, run.First.Line)
	}
	return c
}

// reduce shrinks the trace of a failed run. The last two arguments are used as [reduce.Reducer.Allowed] and
// [reduce.Reducer.Wanted], and may be nil.
func (s *Suite) reduce(ctx context.Context, experimenter *experimenter, failing *trial.Run, allowed func(*cases.Trace) bool, wanted func(*trial.Run) bool) (*Counterexample, error) {
	smallest, minimal, err := s.shrink(ctx, experimenter, failing, allowed, wanted)
	if err != nil {
		return nil, err
	}
	return newCounterexample(&smallest, minimal), nil
}

// shrink is like reduce, but returns the run and the value for Counterexample.Minimal.
func (s *Suite) shrink(ctx context.Context, experimenter *experimenter, failing *trial.Run, allowed func(*cases.Trace) bool, wanted func(*trial.Run) bool) (trial.Run, string, error) {
	reducer := reduce.Reducer{Exercise: s.exercise, Experimenter: experimenter, Allowed: allowed, Wanted: wanted}
	smallest, minimal, err := reducer.Reduce(ctx, *failing)
	if minimal {
		return smallest, OneMinimal, err
	}
	return smallest, Reduced, err
}
