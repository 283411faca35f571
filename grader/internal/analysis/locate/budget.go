package locate

import (
	"context"
	"time"
)

const (
	// Budget is the default for the total wall time of locating the fault in one program.
	Budget = 20 * time.Second
	// OutOfTime is the note for the user when a search reaches its deadline.
	OutOfTime = "The search for the line ran out of time, so it may have missed something. " +
		"The default is 20 seconds; to allow more, set ISRGRADE_LOCATE_TIME=2m."

	tooLargeNote = "Small edits were not tried: the program is larger than 64 KiB."
	failedNote   = "The search for the line failed. Run with --debug to see why."
)

// timeLeft returns the time until the deadline of ctx, or Budget if there is none.
func timeLeft(ctx context.Context) time.Duration {
	if deadline, ok := ctx.Deadline(); ok {
		return time.Until(deadline)
	}
	return Budget
}
