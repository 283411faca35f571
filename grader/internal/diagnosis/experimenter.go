package diagnosis

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// Settings say how an experiment differs from the run of a case.
type Settings struct {
	Limits    runner.Limits
	IsRecheck bool            // give an input that was run before a fresh process, and no warm run
	Lenient   bool            // accept any format, even if the cases do not
	Tolerance trial.Tolerance // the faults of output to overlook in each run
}

// A RunFunc runs the program on traces. It returns an error only if ctx ends.
type RunFunc func(ctx context.Context, traces []trial.Case, settings Settings) ([]trial.Run, error)

// An Experimenter runs a program on extra traces, called experiments, to find out what is wrong with it. It
// stays within a budget of runs and time.
type Experimenter struct {
	Settings
	run RunFunc

	runsLeft int
	reserved int       // further runs, which are held back for a later analysis
	deadline time.Time // when the experiments must end; only a slow program gets there with runs left
	expired  bool      // the deadline has passed
	timeouts int       // the number of runs that hit the time limit

	runsByInput  map[string]*trial.Run // the latest run on each input, except hidden ones
	keptCommands int                   // the sum of their [trial.Run.CostToKeep]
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
		if runs[i].Verdict != result.TimeLimitExceeded {
			slowest = max(slowest, runs[i].Outcome.CPU)
		}
	}
	limits.CPU = min(limits.CPU, experimentSlack*slowest)
	return limits
}

// NewExperimenter returns an Experimenter that may run the program the given number of times, within the given duration. A zero
// for either selects its default.
func NewExperimenter(run RunFunc, limits runner.Limits, runs int, duration time.Duration) *Experimenter {
	return &Experimenter{
		Limits: limits, run: run, runsByInput: map[string]*trial.Run{},
		runsLeft: cmp.Or(runs, maxExperiments), deadline: time.Now().Add(cmp.Or(duration, experimentTime)),
	}
}

// Latest returns the most recent run on the given input, or nil if none was kept.
func (e *Experimenter) Latest(input []byte) *trial.Run { return e.runsByInput[string(input)] }

// visibleRuns returns the experiments so far that derive from no hidden case, sorted by input.
func (e *Experimenter) visibleRuns() []trial.Run {
	var runs []trial.Run
	for _, input := range slices.Sorted(maps.Keys(e.runsByInput)) {
		runs = append(runs, *e.runsByInput[input])
	}
	return runs
}

// reserve holds back n runs of the budget until releaseReserved is called.
func (e *Experimenter) reserve(n int) {
	e.runsLeft -= n
	e.reserved += n
}

func (e *Experimenter) releaseReserved() {
	e.runsLeft += e.reserved
	e.reserved = 0
}

// Spent reports whether the budget is exhausted, and records whether the deadline was the cause.
func (e *Experimenter) Spent() bool {
	if e.runsLeft <= 0 || e.timeouts >= maxTimeouts {
		return true
	}
	e.expired = e.expired || time.Now().After(e.deadline)
	return e.expired
}

// Try runs the program on the traces, using all runners concurrently. It returns an error only if ctx ends
// or the grader itself fails.
func (e *Experimenter) Try(ctx context.Context, hidden bool, traces ...*cases.Trace) ([]trial.Run, error) {
	all := make([]trial.Case, len(traces))
	for i, trace := range traces {
		all[i] = newExperimentCase(trace, hidden)
	}
	return e.tryCases(ctx, all)
}

// runCached returns the program's run on a trace that is not hidden. It runs the program only if no earlier
// experiment had the same input.
func (e *Experimenter) runCached(ctx context.Context, trace *cases.Trace) (trial.Run, error) {
	if run := e.runsByInput[string(trace.Input())]; run != nil {
		return *run, nil
	}
	runs, err := e.Try(ctx, trial.Visible, trace)
	if err != nil {
		return trial.Run{}, err
	}
	return runs[0], nil
}

func (e *Experimenter) tryCases(ctx context.Context, all []trial.Case) ([]trial.Run, error) {
	e.runsLeft -= len(all)
	runs, err := e.run(ctx, all, e.Settings)
	if err != nil {
		return nil, err
	}
	for i := range runs {
		if runs[i].JudgeErr != nil {
			return nil, fmt.Errorf("look for a counterexample: %w", runs[i].JudgeErr)
		}
		if runs[i].Verdict == result.TimeLimitExceeded {
			e.timeouts++
		}
		e.keep(runs[i])
	}
	return runs, nil
}

// keep records a run for later analyses, unless it is hidden or takes too much memory.
func (e *Experimenter) keep(run trial.Run) {
	if run.Hidden {
		return
	}
	if e.Latest(run.Input) == nil {
		if e.keptCommands+run.CostToKeep() > trial.MaxKeptCommands {
			return
		}
		e.keptCommands += run.CostToKeep()
	}
	e.runsByInput[string(run.Input)] = &run
}
