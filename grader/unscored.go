package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/stored"
	"isrgrade/grader/internal/trial"
)

// A program that passes every case is also run on a few long traces. They are worth no points, but a
// program that fails one is wrong, and its author should know.
const (
	unscoredTraces   = 12 // these make up about a sixth of the runs of `isrgrade check`
	unscoredCommands = 400
	unscoredSeed     = 33
)

// unusualIDs holds two sets of broker ids, each of which is used in a third of the traces. Within a set,
// some ids are substrings of others, and the ids sort differently as text and as numbers. The ids of the
// second set exceed 127, which exposes programs that compare Java Integers with == or store an id in a
// byte.
var unusualIDs = [...][12]int64{
	{1, 2, 10, 11, 12, 21, 101, 112, 121, 211, 1012, 1121},
	{300, 1001, 1002, 1003, 1300, 2001, 2002, 3000, 3001, 10010, 10011, 10020},
}

// unscoredCases returns the stored long traces, followed by enough random ones to reach unscoredTraces. It
// omits stored traces that depend on something that the exercise's dialect leaves unspecified.
func unscoredCases(exercise *gen.Exercise) ([]trial.Case, error) {
	traces, err := stored.Long.Traces(&exercise.Track)
	traces = slices.DeleteFunc(traces, func(trace *cases.Trace) bool { return !exercise.Open.Fair(trace) })
	for i := len(traces); i < unscoredTraces && exercise.Write != nil && err == nil; i++ {
		options := gen.Options{Seed: unscoredSeed, Commands: unscoredCommands, Followers: exercise.MostFollowers - i%max(1, exercise.MostFollowers)}
		var trace *cases.Trace
		if trace, err = gen.Candidate(exercise, options, i); err == nil {
			traces = append(traces, trace)
		}
	}
	var all []trial.Case
	for i, trace := range traces {
		if i%3 != 0 {
			trace.Config.Brokers = withIDs(trace.Config.Brokers, unusualIDs[i%3-1][:])
		}
		all = append(all, experiment(trace, false))
	}
	return all, err
}

// withIDs returns a copy of brokers in which the smallest id is replaced with ids[0], the next smallest
// with ids[1], and so on.
func withIDs(brokers, ids []int64) []int64 {
	sorted, replaced := slices.Sorted(slices.Values(brokers)), slices.Clone(brokers)
	for i, id := range brokers {
		replaced[i] = ids[slices.Index(sorted, id)]
	}
	return replaced
}

// tryUnscored returns a reduced counterexample if the program fails an unscored trace.
func (s *Suite) tryUnscored(ctx context.Context, experimenter *experimenter) (*Counterexample, error) {
	all, err := s.unscored()
	if err != nil {
		return nil, err
	}
	runs, err := experimenter.tryCases(ctx, all)
	if err != nil {
		return nil, err
	}
	runs = slices.DeleteFunc(runs, func(r trial.Run) bool {
		return r.First == nil || r.Verdict != trial.WrongAnswer && r.Verdict != trial.RunTimeError
	})
	if len(runs) == 0 {
		return nil, nil
	}
	earliest := slices.MinFunc(runs, func(a, b trial.Run) int { return a.CommandOf(a.First.Line) - b.CommandOf(b.First.Line) })
	return s.reduce(ctx, experimenter, &earliest, nil, nil)
}

// coversAllRules reports whether a program that passes the suite can be expected to implement every rule.
// That is so if the suite is not a selection made by [Suite.Only], and includes the exercise's last stage
// or the user's own cases.
func (s *Suite) coversAllRules() bool {
	last := s.exercise.Stages[len(s.exercise.Stages)-1].ID
	return !s.narrowed && slices.ContainsFunc(s.stages, func(one stage) bool { return one.id == last || one.id == cases.OwnStage })
}
