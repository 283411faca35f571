package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

func newCounterexample(run *trial.Run, minimal string) *result.Counterexample {
	earlier, last := splitStderr(run)
	c := &result.Counterexample{
		Trace: run.Trace.WithReplies().String(), Commands: len(run.Trace.Steps), Minimal: minimal,
		Expected: run.Expected, Actual: linesUpTo(run.Lines, len(run.Expected)), Verdict: run.Verdict,
		EarlierStderr: earlier, Stderr: last, Difference: run.Difference(),
	}
	c.Notes = leadingNotes(run.Trace, c.Difference)
	if run.Verdict == result.RunTimeError { // no value is wrong, so explain the last command
		c.Notes = leadingNotes(run.Trace, &result.Difference{Step: c.Commands})
	}
	c.Reasoning, c.Changes = reasoningBetween(run.Trace, 0, len(run.Trace.Steps)-1)
	// Also mark each command that names a broker as an important change. Every command of a shrunk trace is needed for the
	// failure, even one that only updates what the leader has recorded about that broker.
	for i, command := range run.Trace.Commands() {
		if args := run.Trace.Model.Grammar.Verbs[command.Verb].Args; len(args) > 0 && args[0].Kind == reference.Broker {
			c.Changes = lists.AppendNew(c.Changes, i+1)
		}
	}
	slices.Sort(c.Changes)
	if run.FirstDiff != nil {
		c.Line, c.Field, c.Command = run.FirstDiff.Line+1, run.Trace.Model.Word(run.FirstDiff.Field), CommandText(run, run.FirstDiff.Line)
	}
	return c
}

// exampleAt returns a run as an example of a fault in one field of the reply with the given index. Earlier replies and
// other fields may be wrong for other reasons. The field is named as in the dialect.
func exampleAt(run *trial.Run, reply int, field string) *result.Counterexample {
	example := newCounterexample(run, result.Reduced)
	example.Line = reply + 1
	example.Command = CommandText(run, reply)
	example.Field = field
	example.Difference = run.DifferenceAt(reply, reply, field)
	example.Notes = leadingNotes(run.Trace, example.Difference)
	return example
}

// reduce shrinks the trace of a failed run. It tries only the traces that allowed accepts, and keeps only the
// failures that wanted accepts. A nil function accepts everything.
func (s *subject) reduce(ctx context.Context, failing *trial.Run, allowed func(*cases.Trace) bool, wanted func(*trial.Run) bool) (*result.Counterexample, error) {
	smallest, minimal, err := s.reduceRun(ctx, failing, allowed, wanted)
	if err != nil {
		return nil, err
	}
	return newCounterexample(&smallest, minimal), nil
}

// reduceRun is like reduce, but returns the run on the reduced trace, and how small that trace is known to be:
// [result.OneMinimal] or [result.Reduced].
func (s *subject) reduceRun(ctx context.Context, failing *trial.Run, allowed func(*cases.Trace) bool, wanted func(*trial.Run) bool) (trial.Run, string, error) {
	reducer := reduce.Reducer{Exercise: s.exercise, Experimenter: s.Experimenter, Allowed: allowed, Wanted: wanted}
	smallest, minimal, err := reducer.Reduce(ctx, *failing)
	if minimal {
		return smallest, result.OneMinimal, err
	}
	return smallest, result.Reduced, err
}

// isReducible reports whether a run has a wrong line and hit no limit, so that it is cheap to repeat.
func isReducible(r trial.Run) bool {
	return r.FirstDiff != nil && (r.Verdict == result.WrongAnswer || r.Verdict == result.RunTimeError)
}

// hasWrongReply reports whether some run ended normally with a wrong reply.
func hasWrongReply(runs []trial.Run) bool {
	return slices.ContainsFunc(runs, func(r trial.Run) bool { return r.Verdict == result.WrongAnswer && len(r.Replies) > 0 })
}

// shortestRun returns the first run with the smallest input among those that match, or nil.
func shortestRun(runs []trial.Run, matches func(trial.Run) bool) *trial.Run {
	var shortest *trial.Run
	for i, r := range runs {
		if (shortest == nil || len(r.Input) < len(shortest.Input)) && matches(r) {
			shortest = &runs[i]
		}
	}
	return shortest
}
