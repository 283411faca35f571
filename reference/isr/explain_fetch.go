package isr

import (
	"fmt"

	"isrgrade/reference"
)

// FetchReason holds the numbers needed to explain the caught-up rule, which decides whether a fetch
// updates the follower's lastCaughtUpTime. Other tracks use it to explain the same rule.
type FetchReason struct {
	Broker, Offset int64
	LEO            int64 // the leader's log end offset
	Previous       int64 // the leader's LEO at the follower's previous fetch
	CaughtUp       int64 // the follower's lastCaughtUpTime after this fetch
	First          bool  // whether this is the follower's first fetch; Previous is then an initial value
	PreviousTime   int64 // the time of the previous fetch
}

// Lines returns the explanation of the fetch. It ends with the follower's new LEO. [reference.Fold]
// joins a reason and its effect, on two lines if one is too long.
func (r FetchReason) Lines() []string {
	switch {
	case r.Offset >= r.LEO:
		return reference.Fold(fmt.Sprintf("%d >= %d", r.Offset, r.LEO),
			fmt.Sprintf("caught up, lastCaughtUp(%d)=%d.  LEO(%d)=%d", r.Broker, r.CaughtUp, r.Broker, r.Offset))
	case r.Offset >= r.Previous:
		return reference.Fold(fmt.Sprintf("%d < %d but %d >= %d (%s)", r.Offset, r.LEO, r.Offset, r.Previous, r.origin()),
			fmt.Sprintf("lastCaughtUp(%d)=%d.  LEO(%d)=%d", r.Broker, r.CaughtUp, r.Broker, r.Offset))
	default:
		return reference.Fold(fmt.Sprintf("%d < %d and %d < %d (%s)", r.Offset, r.LEO, r.Offset, r.Previous, r.origin()),
			fmt.Sprintf("not caught up, lastCaughtUp(%d) stays %d.  LEO(%d)=%d", r.Broker, r.CaughtUp, r.Broker, r.Offset))
	}
}

// origin says where the number in Previous comes from.
func (r FetchReason) origin() string {
	if r.First {
		return fmt.Sprintf("no previous fetch; default %d", r.Previous)
	}
	if r.Offset >= r.Previous { // the second branch, which uses the time
		return fmt.Sprintf("its previous fetch saw LEO %d at t=%d", r.Previous, r.PreviousTime)
	}
	return fmt.Sprintf("its previous fetch saw LEO %d", r.Previous)
}
