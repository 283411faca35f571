package locate

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"isrgrade/runner"
)

const (
	// Budget is the default for the total wall time of locating the fault in one program.
	Budget = 20 * time.Second
	// ShortBudget is the default CPU time, on each processor, for trying edits if the report already names a fault.
	ShortBudget = 5 * time.Second

	wayForward   = " If you wrote the program, use check --allow-edits."
	tooLargeNote = "Small edits were not tried: the program is larger than 64 KiB."
	failedNote   = "The search for the line failed. Run with --debug to see why."
)

// OutOfTime returns the note for the user when a search has used up the given time. It fits one line.
func OutOfTime(budget time.Duration) string {
	note := fmt.Sprintf("The search for the line ran out of time after %g s", budget.Seconds())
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

// timeLeft returns the time until the deadline of ctx, or Budget if there is none.
func timeLeft(ctx context.Context) time.Duration {
	if deadline, ok := ctx.Deadline(); ok {
		return time.Until(deadline)
	}
	return Budget
}
