package locate

import (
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
	// ShortBudget takes its place if the report already names a fault.
	ShortBudget = 5 * time.Second

	wayForward = " If you wrote the program, use check --allow-edits."
	// minProcessors is what a search with a single runner counts as, so that it gets as far in a class as on a laptop.
	minProcessors = 2

	tooLargeNote = "Small edits were not tried: the program is larger than 64 KiB."
	failedNote   = "The search for the line failed. Run with --debug to see why."
)

// Backstop returns the wall time after which a search ends although it has CPU time left, for example because the
// edited programs sleep.
func Backstop(budget time.Duration) time.Duration { return 15 * max(budget, Budget) }

// OutOfTime returns the note for the user when a search has ended after the given wall time. It fits one line.
func OutOfTime(limit time.Duration) string {
	return withAdvice(fmt.Sprintf("%s after %g s", result.SearchOutOfTime, limit.Seconds()), limit)
}

// OutOfCPU is like [OutOfTime] for a budget of CPU time.
func OutOfCPU(budget time.Duration) string {
	return withAdvice(result.SearchOutOfTime+" on the CPU", budget)
}

func withAdvice(note string, budget time.Duration) string {
	if budget >= time.Hour { // no more is allowed
		return note + "."
	}
	return fmt.Sprintf("%s; set ISRGRADE_LOCATE_TIME=%dm.", note, min(60, 2+int(2*budget.Minutes())))
}

// A meteredRunner adds up the CPU time of its runs. Unlike a deadline, a limit on that lets a busy machine find the same lines.
type meteredRunner struct {
	runner.Runner
	used *atomic.Int64 // nanoseconds
}

func (r meteredRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	outcome, err := r.Runner.Run(ctx, spec, input, limits)
	r.used.Add(int64(outcome.CPU))
	return outcome, err
}

// timeLeft returns the time until the deadline of ctx, or the default backstop if there is none.
func timeLeft(ctx context.Context) time.Duration {
	if deadline, ok := ctx.Deadline(); ok {
		return time.Until(deadline)
	}
	return Backstop(Budget)
}
