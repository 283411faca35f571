package grader

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/runner"
)

// An experimenter runs a program on extra traces, called experiments, to find out what is wrong with it. It
// stays within a budget of runs and time.
type experimenter struct {
	runners []runner.Runner
	program Program
	options Options

	runsLeft int
	deadline time.Time // only a slow program reaches it before runsLeft is used up
	expired  bool      // the deadline has passed
	timeouts int       // the number of runs that hit the time limit

	runsByInput map[string]*trial.Run // the latest run on each input, except hidden ones
}

// The default budget for the experiments on one program.
const (
	maxExperiments = 400
	// experimentTime is generous, so that the findings do not depend on the speed of the machine.
	experimentTime = 5 * time.Minute
	// maxTimeouts limits the experiments that may time out. Each costs as much as a hundred normal runs,
	// and the student must fix the endless loop first anyway.
	maxTimeouts = 3
)

// An experiment may use experimentSlack times the CPU time of the slowest run that finished, and at
// least minCPU. A run that takes longer is assumed to hang.
const (
	experimentSlack = 10
	minCPU          = 250 * time.Millisecond
)

// experimentLimits returns the limits for the experiments, based on the CPU time that the given runs took.
func experimentLimits(runs []trial.Run, limits runner.Limits) runner.Limits {
	slowest := minCPU / experimentSlack
	for i := range runs {
		if runs[i].Verdict != trial.TimeLimitExceeded {
			slowest = max(slowest, runs[i].Outcome.CPU)
		}
	}
	limits.CPU = min(limits.CPU, experimentSlack*slowest)
	return limits
}

func newExperimenter(runners []runner.Runner, program Program, options Options) *experimenter {
	return &experimenter{
		runners: runners, program: program, options: options,
		runsLeft:    cmp.Or(options.ExperimentRuns, maxExperiments),
		deadline:    time.Now().Add(cmp.Or(options.ExperimentTime, experimentTime)),
		runsByInput: map[string]*trial.Run{},
	}
}

// visibleRuns returns the experiments so far that derive from no hidden case, sorted by input.
func (e *experimenter) visibleRuns() []trial.Run {
	var runs []trial.Run
	for _, input := range slices.Sorted(maps.Keys(e.runsByInput)) {
		runs = append(runs, *e.runsByInput[input])
	}
	return runs
}

// Spent reports whether the budget is exhausted, and records whether the deadline was the cause.
func (e *experimenter) Spent() bool {
	if e.runsLeft <= 0 || e.timeouts >= maxTimeouts {
		return true
	}
	e.expired = e.expired || time.Now().After(e.deadline)
	return e.expired
}

// newExperimentCase wraps a trace as an unscored case.
func newExperimentCase(trace *cases.Trace, hidden bool) trial.Case {
	return newSuiteCase(cases.Case{Name: "counterexample", Trace: trace}, Part{Hidden: hidden}, Points(0))
}

// Try runs the program on the traces, using all runners concurrently. It returns an error only if ctx ends
// or the grader itself fails.
func (e *experimenter) Try(ctx context.Context, hidden bool, traces ...*cases.Trace) ([]trial.Run, error) {
	all := make([]trial.Case, len(traces))
	for i, trace := range traces {
		all[i] = newExperimentCase(trace, hidden)
	}
	return e.tryCases(ctx, all)
}

// runCached returns the program's run on a trace that is not hidden. It runs the program only if no earlier
// experiment had the same input.
func (e *experimenter) runCached(ctx context.Context, trace *cases.Trace) (trial.Run, error) {
	if run := e.runsByInput[string(trace.Input())]; run != nil {
		return *run, nil
	}
	runs, err := e.Try(ctx, trial.Visible, trace)
	if err != nil {
		return trial.Run{}, err
	}
	return runs[0], nil
}

func (e *experimenter) tryCases(ctx context.Context, all []trial.Case) ([]trial.Run, error) {
	e.runsLeft -= len(all)
	runs, err := runAll(ctx, e.runners[:min(len(e.runners), len(all))], e.program, all, e.options.withoutEarlyStop(), nil)
	if err != nil {
		return nil, err
	}
	for i := range runs {
		if runs[i].JudgeErr != nil {
			return nil, fmt.Errorf("look for a counterexample: %w", runs[i].JudgeErr)
		}
		if runs[i].Verdict == trial.TimeLimitExceeded {
			e.timeouts++
		}
		if !runs[i].Hidden {
			e.runsByInput[string(runs[i].Input)] = new(runs[i]) // the caller may change runs
		}
	}
	return runs, nil
}
