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

// Notes returns the explanation of the fetch: which branch of the caught-up rule applies, if any, and the resulting
// lastCaughtUpTime. The text calls the fetch offset the follower's LEO, because the fetch sets the LEO to it.
func (r FetchReason) Notes() []reference.Note {
	return reference.AboutBroker(reference.CaughtUpTopic, r.Broker, r.branch())
}

func (r FetchReason) branch() []reference.Note {
	if r.Offset >= r.LEO {
		return notef("broker %d: LEO %d >= leader's %d, caught up at t=%d", r.Broker, r.Offset, r.LEO, r.CaughtUp)
	}
	behind := func(previous, effect string, values ...any) []reference.Note {
		reason := reference.Notef("broker %d: LEO %d < leader LEO %d, %s", r.Broker, r.Offset, r.LEO, previous)
		return []reference.Note{reason.Then(reference.Notef(effect, values...))}
	}
	switch {
	case r.Offset < r.Previous:
		return behind("and "+r.origin(), "%d < %d, not caught up, so lastCaughtUpTime stays %d", r.Offset, r.Previous, r.CaughtUp)
	case r.First:
		return behind("no previous fetch", "lastCaughtUpTime = %d", r.CaughtUp)
	default:
		return behind("but "+r.origin(), "%d >= %d, caught up at t=%d, so lastCaughtUpTime = %d",
			r.Offset, r.Previous, r.PreviousTime, r.CaughtUp)
	}
}

// origin returns the phrase of the explanation that says where r.Previous comes from: it is the leader's LEO at the
// follower's previous fetch, or the initial value if there was no such fetch.
func (r FetchReason) origin() string {
	if r.First {
		return fmt.Sprintf("no previous fetch (default %d)", r.Previous)
	}
	return fmt.Sprintf("its previous fetch saw leader LEO %d", r.Previous)
}
