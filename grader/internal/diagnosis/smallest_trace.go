package diagnosis

import (
	"cmp"
	"context"
	"slices"

	"isrgrade/grader/internal/analysis/size"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// reduceSmallest reduces the smallest failing case of the first failed stage. It returns nil if there is no
// such case, for example because the program only times out.
func (s *subject) reduceSmallest(ctx context.Context, runs []trial.Run) (*result.Counterexample, error) {
	if !s.begin(ctx, "smallest trace") {
		return nil, nil
	}
	s.Tell("looking for the smallest trace")
	stage := trial.FirstFailedStage(runs)
	// Prefer a failing case without very large values, because its trace is easier to understand.
	ordinary := lists.Filter(runs, func(r trial.Run) bool {
		return r.Stage == stage && r.Failed() && !size.HasLargeValue(s.exercise.ID, r.Trace)
	})
	smallest := cmp.Or(smallestFailure(ordinary), smallestFailure(runs))
	if smallest == nil {
		return nil, nil
	}
	return s.reduce(ctx, smallest, s.withinStage(smallest.Stage, smallest.Trace), nil)
}

// smallestFailure returns the failed run with the smallest input in the first failed stage. It
// considers only wrong answers and crashes, which are quick to repeat.
func smallestFailure(runs []trial.Run) *trial.Run {
	stage := trial.FirstFailedStage(runs)
	return shortestRun(runs, func(r trial.Run) bool {
		// Public cases, a course's own tests, are compared exactly. They can therefore fail on details of the format alone,
		// although the normalized output is right.
		failsOnlyStrictly := r.Public && slices.Equal(r.NormalizedLines, r.Expected)
		return r.Stage == stage && isReducible(r) && !failsOnlyStrictly
	})
}
