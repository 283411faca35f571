package locate

import "time"

const (
	// Budget is the total wall time allowed for locating the fault in one program.
	Budget = 20 * time.Second
	// OutOfTime is the note for the user when a search reaches Budget.
	OutOfTime = "The search for the line ran out of time (about 20 seconds), so it may have missed something."
)
