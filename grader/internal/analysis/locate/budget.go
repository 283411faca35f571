package locate

import (
	"cmp"
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"isrgrade/grader/result"
	"isrgrade/runner"
)

const (
	// Budget is the default CPU time, on each processor, for trying edits.
	Budget = 20 * time.Second
	// ShortBudget replaces Budget if the report already names one of the program's faults.
	ShortBudget = 5 * time.Second

	allowEditsAdvice = " If you wrote the program, use check --allow-edits."
	// minProcessors is the smallest number by which the CPU budget per processor is multiplied. A search that has a single
	// runner, as when a class is graded, thus tries as many edits as it would on a student's laptop.
	minProcessors = 2

	// maxLateCost limits the late work of a brief search; see [Goal.Brief]. It is a number of runs, and not a time, so that
	// every machine finds the same line. In the same unit, startCost is the least that an edit with a build of its own costs.
	maxLateCost = 600
	startCost   = 20

	notTried     = "Small edits were not tried: "
	tooLargeNote = notTried + "the program is larger than 64 KiB."
	failedNote   = "The search for the line failed. Run with --debug to see why."
)

// NotTried returns the note that tells the user why no edit was tried.
func NotTried(reason string) string { return notTried + reason }

// isLate reports whether edits belong to the part of the search that rarely finds a line: the later rounds, and pairs.
func isLate(round int, base []edit) bool { return round >= wideRounds || base != nil }

// lateBudget returns the cost of the late work that a brief search may do. Like the CPU time, it is lower if the report
// already names a fault.
func (g Goal) lateBudget() int { return int(maxLateCost * cmp.Or(g.CPU, Budget) / Budget) }

// WallLimit returns the limit on wall time for a search with the given CPU budget. The limit ends a search that hardly uses its
// CPU time, for example because the edited programs sleep.
func WallLimit(budget time.Duration) time.Duration { return 15 * max(budget, Budget) }

// OutOfTime returns a one-line note that tells the user that the search for an edit reached the given limit on wall time.
func OutOfTime(limit time.Duration) string {
	return withAdvice(fmt.Sprintf("%s after %g s", result.SearchOutOfTime, limit.Seconds()), limit)
}

// OutOfCPU is like [OutOfTime] for a budget of CPU time.
func OutOfCPU(budget time.Duration) string {
	return withAdvice(result.SearchOutOfTime+" on the CPU", budget)
}

func withAdvice(note string, budget time.Duration) string {
	if budget >= time.Hour { // ISRGRADE_LOCATE_TIME cannot be raised any further
		return note + "."
	}
	return fmt.Sprintf("%s; set ISRGRADE_LOCATE_TIME=%dm.", note, min(60, 2+int(2*budget.Minutes())))
}

// A meteredRunner adds up the CPU time of its runs. The search for an edit is limited by this sum rather than only by a
// deadline, so that it finds the same lines on a busy machine as on an idle one.
type meteredRunner struct {
	runner.Runner
	used *atomic.Int64 // nanoseconds
}

func (r meteredRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	outcome, err := r.Runner.Run(ctx, spec, input, limits)
	r.used.Add(int64(outcome.CPU))
	return outcome, err
}

// timeLeft returns the time until the deadline of ctx, or the default limit on wall time if there is none.
func timeLeft(ctx context.Context) time.Duration {
	if deadline, ok := ctx.Deadline(); ok {
		return time.Until(deadline)
	}
	return WallLimit(Budget)
}
