package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/reduce"
	"isrgrade/grader/internal/trial"
)

// findCounterexample returns a small trace on which the program was seen to fail. It first tries the
// shortest trace of each named mistake. Next it reduces the smallest case that the named mistakes explain,
// and as a last resort the smallest failing case. It returns nil if it finds no such trace, for example
// because the program only times out.
func (s *Suite) findCounterexample(ctx context.Context, experimenter *experimenter, result *Result, found diagnosis.Verdict, runs []trial.Run) (*Counterexample, error) {
	claims, beside := result.Mistakes, diagnosis.Set(nil)
	// The program also has a fault without a name (a Behavior). Prefer a trace that shows that fault, because
	// the catalogue already has examples of the named mistakes.
	if len(result.Behavior) > 0 {
		claims, beside = nil, s.engine().Listed(found.Named)
	}
	for _, claim := range claims {
		found, err := s.confirmShortest(ctx, experimenter, found.Named, claim)
		if found != nil || err != nil {
			return found, err
		}
	}
	if shown, err := s.explainedFailure(ctx, experimenter, found.Named, beside, runs); shown != nil || err != nil {
		return shown, err
	}
	if smallest := smallestFailure(runs); smallest != nil {
		return s.reduce(ctx, experimenter, smallest, func(trace *cases.Trace) bool { return s.staysIn(smallest.Stage, trace) }, nil)
	}
	return nil, nil
}

// explainedFailure reduces the smallest failed case that has two properties: the diagnosed hypothesis (the
// argument named) reproduces the program's output, and a subset of that hypothesis (the argument beside) does
// not. The reduced trace keeps both properties. It returns nil if there is no such case.
func (s *Suite) explainedFailure(ctx context.Context, experimenter *experimenter, named, beside diagnosis.Set, runs []trial.Run) (*Counterexample, error) {
	shows := func(trace *cases.Trace) bool {
		return s.engine().Shows(named, trace) && diagnosis.Differ(s.engine().Program(named), s.engine().Program(beside), trace)
	}
	explained := func(run *trial.Run) bool {
		return run.Verdict == trial.WrongAnswer && slices.Equal(run.Replies, s.engine().Lines(named, run.Trace))
	}
	smallest := smallestFailure(slices.DeleteFunc(slices.Clone(runs), func(r trial.Run) bool { return !explained(&r) || !shows(r.Trace) }))
	if smallest == nil || len(named) == 0 {
		return nil, nil
	}
	return s.reduce(ctx, experimenter, smallest, shows, explained)
}

// confirmShortest runs the program on the example trace of a mistake. It returns that trace if the
// program fails there exactly as the named mistakes predict.
func (s *Suite) confirmShortest(ctx context.Context, experimenter *experimenter, named diagnosis.Set, claim Claim) (*Counterexample, error) {
	example, err := s.engine().Example(ctx, diagnosis.Made{Entry: s.engine().Find(claim.ID), Way: claim.Way})
	trace := example.Trace
	if trace == nil || err != nil {
		return nil, err
	}
	run, err := experimenter.once(ctx, trace)
	if err != nil {
		return nil, err
	}
	if run.First == nil || !slices.Equal(run.Replies, s.engine().Lines(named, trace)) {
		return nil, nil
	}
	shown := newCounterexample(&run, Shortest)
	shown.Mistake = claim.ID
	if !example.Shortest {
		shown.Minimal = Reduced
	}
	return shown, nil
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
	}
	if run.First != nil {
		c.Line, c.Field, c.Command = run.First.Line+1, run.First.Field, commandText(run, run.First.Line)
	}
	return c
}

// reduce shrinks the trace of a failed run. The last two arguments are used as [reduce.Reducer.Allowed] and
// [reduce.Reducer.Wanted], and may be nil.
func (s *Suite) reduce(ctx context.Context, experimenter *experimenter, failing *trial.Run, allowed func(*cases.Trace) bool, wanted func(*trial.Run) bool) (*Counterexample, error) {
	reducer := reduce.Reducer{Exercise: s.exercise, Experimenter: experimenter, Allowed: allowed, Wanted: wanted}
	smallest, minimal, err := reducer.Reduce(ctx, *failing)
	switch {
	case err != nil:
		return nil, err
	case minimal:
		return newCounterexample(&smallest, OneMinimal), nil
	default:
		return newCounterexample(&smallest, Reduced), nil
	}
}
