package locate

import (
	"context"
	"fmt"
	"time"
)

const (
	// Budget is the default for the total wall time of locating the fault in one program.
	Budget = 20 * time.Second
	// ShortBudget is the default for trying edits if the report already names a mistake or a rule.
	ShortBudget = 5 * time.Second

	tooLargeNote = "Small edits were not tried: the program is larger than 64 KiB."
	failedNote   = "The search for the line failed. Run with --debug to see why."
)

// OutOfTime returns the note for the user when a search has used up the given time.
func OutOfTime(budget time.Duration) string {
	note := fmt.Sprintf("The search for the line ran out of time after %g s, so it may have missed something.", budget.Seconds())
	if budget >= time.Hour { // no more is allowed
		return note
	}
	minutes := min(60, 2+int(2*budget.Minutes()))
	return fmt.Sprintf("%s To allow more, set ISRGRADE_LOCATE_TIME=%dm.", note, minutes)
}

// timeLeft returns the time until the deadline of ctx, or Budget if there is none.
func timeLeft(ctx context.Context) time.Duration {
	if deadline, ok := ctx.Deadline(); ok {
		return time.Until(deadline)
	}
	return Budget
}
