package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/stored"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// A program that passes every case is also run on a few long traces. They are worth no points, but a
// program that fails one is wrong, and its author should know.
const (
	unscoredTraces   = 12 // these make up about a sixth of the runs of `isrgrade check`
	unscoredCommands = 400
	unscoredSeed     = 33
)

// unusualIDs holds two sets of broker ids, each of which is used in a third of the traces. Within a set,
// the id of the first follower is part of the next ones, so that a search in a joined string finds an outsider among the
// members. The ids also sort differently as text and as numbers. The ids of the
// second set exceed 127, which exposes programs that compare Java Integers with == or store an id in a
// byte.
var unusualIDs = [...][12]int64{
	{1, 2, 12, 120, 121, 211, 1012, 1120, 1121, 1211, 2110, 10120},
	{300, 1001, 10010, 10011, 13000, 20010, 30000, 30010, 100100, 100110, 110010, 130001},
}

// smallIDs are simple broker ids. They replace the unusualIDs in a failing trace if the failure does not depend on the ids.
var smallIDs = [...]int64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}

// unscoredCases returns the stored long traces, followed by enough random ones to reach unscoredTraces. It
// omits stored traces that depend on something that the dialect (the trace format) leaves unspecified, which
// exercise.Open describes. If reorder is true, every second trace has a leader that is not the lowest id.
func unscoredCases(exercise *gen.Exercise, reorder bool) ([]trial.Case, error) {
	traces, err := stored.Long.Traces(&exercise.Track)
	traces = slices.DeleteFunc(traces, func(trace *cases.Trace) bool { return !exercise.Open.Fair(trace) })
	hasGenerator := exercise.Write != nil
	for i := len(traces); i < unscoredTraces && hasGenerator && err == nil; i++ {
		options := gen.Options{
			Seed: unscoredSeed, Commands: unscoredCommands,
			Followers: exercise.MaxFollowers - i%max(1, exercise.MaxFollowers),
		}
		var trace *cases.Trace
		if trace, err = gen.Candidate(exercise, options, i); err == nil {
			traces = append(traces, trace)
		}
	}
	var all []trial.Case
	for i, trace := range traces {
		if set := i % (1 + len(unusualIDs)); set > 0 { // 0 keeps the original ids
			trace.Config.Brokers = withIDs(trace.Config.Brokers, unusualIDs[set-1][:])
		}
		if reorder && i%2 == 1 {
			trace.Config.Brokers = withOtherLeader(trace.Config.Brokers, i/2)
		}
		all = append(all, newExperimentCase(trace, trial.Visible))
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

// listsIDsAscending reports whether the dialect's cases list the replicas in ascending order. The leader then has
// the lowest id in all of them, which a program must not rely on.
func listsIDsAscending(exercise *gen.Exercise) bool {
	return exercise.Open != nil && exercise.Open.Ascending
}

// withOtherLeader reorders ascending ids so that the first, which is the leader, is not the lowest. It reverses
// them for an even n, and rotates them for an odd n.
func withOtherLeader(ids []int64, n int) []int64 {
	ids = slices.Clone(ids)
	if n%2 == 0 || len(ids) < 3 {
		slices.Reverse(ids)
		return ids
	}
	leader := 1 + n/2%(len(ids)-2) // neither the lowest nor the highest
	return slices.Concat(ids[leader:], ids[:leader])
}

// tryUnscored runs a program that has passed the cases on the unscored traces, and on traces with long lines. It adds
// a reduced counterexample if the program fails one, and the risks (see [Exercise.RunRisks]) in all its runs.
func (s *subject) tryUnscored(ctx context.Context, d *Diagnosis) error {
	if !s.coversAllRules() || !s.begin(ctx, "unscored traces") {
		return nil
	}
	s.Tell("trying further traces")
	all, err := s.Unscored()
	if err != nil {
		return err
	}
	wide, err := stored.Wide.Traces(&s.exercise.Track)
	if err != nil {
		return err
	}
	for _, trace := range lists.Filter(wide, s.exercise.Open.Fair) {
		all = append(slices.Clip(all), newExperimentCase(trace, trial.Visible))
	}
	// Some of these traces list the replicas out of order. A program may then print ids in ascending order or in that of the
	// header, but a strict comparison would accept only one of the two.
	if listsIDsAscending(s.exercise) {
		s.Lenient = true
	}
	runs, err := s.tryCases(ctx, all)
	if err != nil {
		return err
	}
	d.RunRisks = s.RunRisks(slices.Concat(s.runs, runs))
	runs = lists.Filter(runs, isReducible)
	if len(runs) == 0 {
		return nil
	}
	earliest := slices.MinFunc(runs, func(a, b trial.Run) int { return a.CommandOf(a.FirstDiff.Line) - b.CommandOf(b.FirstDiff.Line) })
	d.Counterexample, err = s.reduceUnscored(ctx, earliest)
	if err == nil && s.exercise.DialectName() == dialect.Course {
		d.RunRisks = append(d.RunRisks, s.unscoredRisk(d.Counterexample))
	}
	return err
}

// inAnyOrder returns a copy of s that does not require a trace's header to list the replicas in ascending order, because the
// unscored traces do not. It returns s itself if the dialect has no such requirement.
func (s *subject) inAnyOrder() *subject {
	if !listsIDsAscending(s.exercise) {
		return s
	}
	anyOrder, loaded, exercise, open := *s, *s.Exercise, *s.exercise, *s.exercise.Open
	open.Ascending, exercise.Open, loaded.exercise, anyOrder.Exercise = false, &open, &exercise, &loaded
	return &anyOrder
}

// reduceUnscored reduces an unscored trace that the program fails. If the trace lists its broker ids out of order, although the
// dialect's cases never do, the result keeps that order only if the program does not fail with ascending ids.
func (s *subject) reduceUnscored(ctx context.Context, failing trial.Run) (*result.Counterexample, error) {
	if !listsIDsAscending(s.exercise) || slices.IsSorted(failing.Trace.Config.Brokers) {
		return s.reduce(ctx, &failing, nil, nil)
	}
	withSmallIDs := *failing.Trace
	withSmallIDs.Config.Brokers = withIDs(failing.Trace.Config.Brokers, smallIDs[:])
	runs, err := s.Try(ctx, trial.Visible, s.exercise.Open.Adapt(failing.Trace), &withSmallIDs)
	if err != nil {
		return nil, err
	}
	ascendingRun, smallIDsRun := runs[0], runs[1]
	if isReducible(ascendingRun) {
		return s.reduce(ctx, &ascendingRun, nil, nil)
	}
	if isReducible(smallIDsRun) {
		failing = smallIDsRun
	}
	return s.inAnyOrder().reduce(ctx, &failing, nil, nil)
}

// coversAllRules reports whether a program that passes the suite can be expected to implement every rule.
// That is so if the suite is not a selection of cases, and includes the exercise's last stage
// or the user's own cases.
func (s *subject) coversAllRules() bool {
	last := s.exercise.Stages[len(s.exercise.Stages)-1].ID
	return !s.IsSubset && slices.ContainsFunc(s.Scored.Stages, func(stage result.StageResult) bool { return stage.ID == last || stage.ID == cases.OwnStage })
}
