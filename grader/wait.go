package grader

import (
	"context"
	"sync/atomic"
	"time"

	"isrgrade/runner"
)

// A program that sleeps uses no CPU time, so only the wall-clock limit stops it. That limit is too long for a user who
// is watching, so an interactive check waits for a shorter time. It announces that time after silentWait.
const (
	silentWait    = time.Second
	announcedWait = 10 * time.Second // or twice the CPU limit, if that is longer
)

// A waiter runs the cases of an interactive check. It is safe for concurrent use.
type waiter struct {
	isSlow atomic.Bool // a run has outlasted silentWait
}

// run runs the program on one input, and returns the limits that applied. A run that outlasts silentWait is repeated
// with the full wait, which all later runs get at once.
func (w *waiter) run(
	ctx context.Context, r runner.Runner, spec runner.Spec, input []byte, options Options,
) (runner.Outcome, runner.Limits, error) {
	// Stay below the wall-clock limit, because the runner would repeat a run that reaches it.
	fullWait := min(max(2*options.Limits.CPU, announcedWait), options.Limits.Wall*9/10)
	limits := options.Limits
	limits.Patience = 0
	if !w.isSlow.Load() {
		limits.Linger = silentWait
		outcome, err := r.Run(ctx, spec, input, limits)
		if err != nil || !outcome.Lingered {
			return outcome, limits, err
		}
		isFirst := !w.isSlow.Swap(true)
		isIdle := outcome.CPU < silentWait/2 // a program that computes reaches its CPU limit first
		if isFirst && isIdle && options.Warn != nil {
			options.Warn("The program is still running. Waiting up to " + fullWait.String() + " for it to exit.")
		}
	}
	limits.Linger = fullWait
	outcome, err := r.Run(ctx, spec, input, limits)
	return outcome, limits, err
}
