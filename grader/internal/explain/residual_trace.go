package explain

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

var traceOfResidual = &analysis{
	name: "trace of the residual",
	doc:  "finds a failing trace that triggers no named mistake",
	// Skip an unfinished program (p.Step is set), whose unexplained failures are due to the stages that are not written yet.
	when: func(p *pass) bool { return p.Remaining != nil && p.Step == nil },
	run: func(ctx context.Context, p *pass) error {
		return p.isolateResidual(ctx, p.shownFaults(), p.withinSize(p.runs))
	},
}

// maxResidualTraces limits the random traces that are run in search of a failure that none of the named mistakes explains.
// Such failures are called the residual.
const maxResidualTraces = 24

// isolateResidual looks for the smallest trace on which the program fails although none of the named
// mistakes is triggered. It then updates p.Remaining so that the description matches that trace.
func (p *pass) isolateResidual(ctx context.Context, named diagnosis.Hypothesis, runs []trial.Run) error {
	trace := p.Counterexample
	if len(named) > 0 {
		found, err := p.residualTrace(ctx, named, runs)
		if err != nil {
			return err
		}
		p.Remaining.Counterexample, trace = found, found
	}
	if trace == nil || trace.Verdict != result.WrongAnswer {
		return nil
	}
	parsed, err := p.exercise.Parse("counterexample", []byte(trace.Trace))
	if err != nil {
		return fmt.Errorf("read a counterexample: %w", err)
	}
	return p.alignResidual(ctx, named, parsed, runs)
}

// alignResidual makes p.Remaining, the description of the unexplained failures, agree with their example, trace. If the
// output field that it describes is not wrong on the first unexplained line of that trace, it writes a new description.
func (p *pass) alignResidual(ctx context.Context, named diagnosis.Hypothesis, trace *cases.Trace, runs []trial.Run) error {
	run, err := p.runCached(ctx, trace)
	if err != nil {
		return err
	}
	first, found := p.divergence(named, &run)
	if !found || slices.Contains(first.Fields, p.Remaining.Field) {
		return nil
	}
	described := cmp.Or(p.describeResidual(named, runs, first.Fields...), p.describeResidual(named, []trial.Run{run}))
	described.Counterexample, p.Remaining = p.Remaining.Counterexample, described
	p.setResidualExample(named, runs)
	return nil
}

// residualTrace returns the smallest failing trace found that triggers no named mistake, or nil. If no case
// is such a trace, it tries random ones.
func (p *pass) residualTrace(ctx context.Context, named diagnosis.Hypothesis, runs []trial.Run) (*result.Counterexample, error) {
	triggersNone := func(trace *cases.Trace) bool { return !p.Engine().Shows(named, trace) }
	isResidual := func(r trial.Run) bool {
		return r.Verdict == result.WrongAnswer && r.FirstDiff != nil && !r.Long && !r.Hidden && triggersNone(r.Trace)
	}
	failing := shortestRun(runs, isResidual)
	if failing == nil {
		randomRuns, err := p.runRandom(ctx, triggersNone)
		if err != nil {
			return nil, err
		}
		failing = shortestRun(p.withinSize(randomRuns), isResidual)
	}
	if failing == nil {
		return nil, nil
	}
	return p.reduce(ctx, failing, triggersNone, nil)
}

// runRandom runs the program on up to maxResidualTraces random traces for which the function allowed returns true. It runs
// nothing if the budget of runs is spent.
func (p *pass) runRandom(ctx context.Context, allowed func(*cases.Trace) bool) ([]trial.Run, error) {
	var traces []*cases.Trace
	for _, trace := range p.Engine().Random(0) { // the first batch of random traces
		if len(traces) < maxResidualTraces && allowed(trace) {
			traces = append(traces, trace)
		}
	}
	if len(traces) == 0 || p.Spent() {
		return nil, nil
	}
	return p.Try(ctx, trial.Visible, traces...)
}
