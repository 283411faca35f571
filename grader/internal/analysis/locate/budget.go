package locate

import "time"

const (
	// Budget is the default for the total wall time of locating the fault in one program.
	Budget = 20 * time.Second
	// OutOfTime is the note for the user when a search reaches its deadline.
	OutOfTime = "The search for the line ran out of time, so it may have missed something. " +
		"The default is 20 seconds; to allow more, set ISRGRADE_LOCATE_TIME=2m."
)
