package diagnosis

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// maxResidualTraces limits the random traces that are run in search of a failure that none of the named mistakes explains.
const maxResidualTraces = 24

// withResidualTrace returns the residual with the smallest trace on which the program fails although no named mistake is
// triggered. If no mistake is named, the report shows the given example instead. The description is made to fit the trace.
func (s *subject) withResidualTrace(ctx context.Context, residual *result.Residual, named mistakesearch.Hypothesis,
	size sizeFault, example *result.Counterexample) (_ *result.Residual, err error) {
	if residual == nil || !s.begin(ctx, "trace of the residual") {
		return residual, nil
	}
	residual = new(*residual)
	if len(named) > 0 {
		example, err = s.residualTrace(ctx, named, size)
		residual.Counterexample = example
	}
	if err != nil || example == nil || example.Verdict != result.WrongAnswer {
		return residual, err
	}
	trace, err := s.exercise.Parse("counterexample", []byte(example.Trace))
	if err != nil {
		return residual, fmt.Errorf("read a counterexample: %w", err)
	}
	run, err := s.runCached(ctx, trace)
	if err != nil {
		return residual, err
	}
	first, found := s.divergence(named, &run)
	if !found || slices.Contains(first.Fields, residual.Field) {
		return residual, nil
	}
	// The described field is right on the first unexplained line of the trace, so describe one that is wrong there.
	runs := size.within(s.runs)
	described := cmp.Or(s.describeResidual(named, runs, first.Fields...), s.describeResidual(named, []trial.Run{run}))
	described.Counterexample = residual.Counterexample
	described.Example = s.residualCase(named, runs, described.Field)
	return described, nil
}

// residualTrace returns the smallest failing trace found that triggers no named mistake, or nil. If no case
// is such a trace, it tries random ones.
func (s *subject) residualTrace(
	ctx context.Context, named mistakesearch.Hypothesis, size sizeFault,
) (*result.Counterexample, error) {
	triggersNone := func(trace *cases.Trace) bool { return !s.Engine().Shows(named, trace) }
	isResidual := func(r trial.Run) bool {
		return r.Verdict == result.WrongAnswer && r.FirstDiff != nil && !r.Long && !r.Hidden && triggersNone(r.Trace)
	}
	failing := smallestFailure(lists.Filter(size.within(s.runs), isResidual))
	if failing == nil {
		randomRuns, err := s.runRandom(ctx, triggersNone)
		if err != nil {
			return nil, err
		}
		failing = shortestRun(size.within(randomRuns), isResidual)
	}
	if failing == nil {
		return nil, nil
	}
	inStage := s.withinStage(failing.Stage, failing.Trace)
	return s.reduce(ctx, failing, func(trace *cases.Trace) bool { return triggersNone(trace) && inStage(trace) }, nil)
}

// runRandom runs the program on up to maxResidualTraces random traces for which the function allowed returns true. It runs
// nothing if the budget of runs is spent.
func (s *subject) runRandom(ctx context.Context, allowed func(*cases.Trace) bool) ([]trial.Run, error) {
	var traces []*cases.Trace
	for _, trace := range s.Engine().Random(0) { // the first batch of random traces
		if len(traces) < maxResidualTraces && allowed(trace) {
			traces = append(traces, trace)
		}
	}
	if len(traces) == 0 || s.Spent() {
		return nil, nil
	}
	return s.Try(ctx, trial.Visible, traces...)
}
