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

// addTraces gives each fault of the result a counterexample: a small trace on which the program shows it.
// edits[i] is the change to the rules behind d.Behavior[i]. If withResidual is set, addTraces also
// sets d.Remaining to the residual, that is, the failures that the diagnosed faults do not explain.
func (f traceFinder) addTraces(ctx context.Context, d *Diagnosis, edits diagnosis.Hypothesis, runs []trial.Run, withResidual bool) error {
	if err := f.addClaimTraces(ctx, d.Mistakes); err != nil {
		return err
	}
	if err := f.addBehaviorTraces(ctx, d.Behavior, edits); err != nil {
		return err
	}
	if err := f.addNextStep(ctx, d, runs, edits); err != nil {
		return err
	}
	// The report omits a mistake for which no trace was found, so such a mistake explains nothing.
	named := f.named
	for _, claim := range d.Mistakes {
		if !claim.IsShown() {
			named = named.Except(diagnosis.Hypothesis{f.mutationOf(claim)})
		}
	}
	if withResidual && !f.exact {
		d.Remaining = f.describeResidual(named, runs)
		f.setResidualExample(d, named, runs)
	}
	if len(d.examples()) == 0 {
		var err error
		if d.Counterexample, err = f.reduceSmallest(ctx, f.experimenter, runs); err != nil {
			return err
		}
	}
	// An unfinished program has a Step, the stage to write next. Its residual is due to that stage or a later one.
	if d.Remaining != nil && d.Step == nil {
		if err := f.isolateResidual(ctx, f.experimenter, d, named, runs); err != nil {
			return err
		}
	}
	// The result's own counterexample repeats that of the first fault, unless it is the only trace of a crash.
	if examples := d.examples(); len(examples) > 0 && examples[len(examples)-1].Fault != FaultCrash {
		d.Counterexample = examples[0].Counterexample
	}
	if f.exact || d.Step != nil {
		return nil
	}
	var err error
	d.FailsWhen, err = f.findCondition(ctx, f.experimenter, named, slices.Concat(runs, f.probeRuns))
	return err
}

// reduceSmallest reduces the smallest failing case of the first failed stage. It returns nil if there is no
// such case, for example because the program only times out.
func (s *Suite) reduceSmallest(ctx context.Context, experimenter *experimenter, runs []trial.Run) (*Counterexample, error) {
	smallest := smallestFailure(runs)
	if smallest == nil {
		return nil, nil
	}
	return s.reduce(ctx, experimenter, smallest, s.withinStage(smallest.Stage, smallest.Trace), nil)
}

// smallestFailure returns the failed run with the smallest input in the first failed stage. It
// considers only wrong answers and crashes, which are quick to repeat.
func smallestFailure(runs []trial.Run) *trial.Run {
	stage := firstFailedStage(runs)
	return shortestRun(runs, func(r trial.Run) bool {
		failsOnlyStrictly := r.Public && slices.Equal(r.NormalizedLines, r.Expected) // a course's tests compare exactly
		return r.Stage == stage && isReducible(r) && !failsOnlyStrictly
	})
}

func newCounterexample(run *trial.Run, minimal string) *Counterexample {
	c := &Counterexample{
		Trace: run.Trace.WithReplies().String(), Commands: len(run.Trace.Steps), Minimal: minimal,
		Expected: run.Expected, Actual: linesUpTo(run.Lines, len(run.Expected)), Verdict: Verdict(run.Verdict),
		Reasoning: reasoningBetween(run.Trace, 0, len(run.Trace.Steps)-1),
		Stderr:    hints.StderrTail(run.Outcome.Stderr, maxStderrLines),
	}
	if run.FirstDiff != nil {
		c.Line, c.Field, c.Command = run.FirstDiff.Line+1, run.Trace.Model.Word(run.FirstDiff.Field), commandText(run, run.FirstDiff.Line)
	}
	return c
}

// reduce shrinks the trace of a failed run. It tries only the traces that allowed accepts, and keeps only the
// failures that wanted accepts. A nil function accepts everything.
func (s *Suite) reduce(ctx context.Context, experimenter *experimenter, failing *trial.Run, allowed func(*cases.Trace) bool, wanted func(*trial.Run) bool) (*Counterexample, error) {
	smallest, minimal, err := s.reduceRun(ctx, experimenter, failing, allowed, wanted)
	if err != nil {
		return nil, err
	}
	return newCounterexample(&smallest, minimal), nil
}

// reduceRun is like reduce, but returns the run and the value for Counterexample.Minimal.
func (s *Suite) reduceRun(ctx context.Context, experimenter *experimenter, failing *trial.Run, allowed func(*cases.Trace) bool, wanted func(*trial.Run) bool) (trial.Run, string, error) {
	reducer := reduce.Reducer{Exercise: s.exercise, Experimenter: experimenter, Allowed: allowed, Wanted: wanted}
	smallest, minimal, err := reducer.Reduce(ctx, *failing)
	if minimal {
		return smallest, OneMinimal, err
	}
	return smallest, Reduced, err
}
