package edits

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// sideEffectEdit is a small change to the correct rules. It models a program that also changes a
// follower's LEO or timestamps when it adds the follower to the ISR or removes it. The correct rules
// change only the ISR.
type sideEffectEdit struct {
	onJoin      bool // true if the assignments happen when a follower joins, false if when it leaves
	assignments []assignment
}

// field names the field of isr.Rules that the edit wraps.
func (e sideEffectEdit) field() string {
	if e.onJoin {
		return "Joins"
	}
	return "Leaves"
}

func (e sideEffectEdit) apply(r *isr.Rules) {
	rule := &r.Leaves
	if e.onJoin {
		rule = &r.Joins
	}
	original := *rule
	*rule = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		changesISR := original(c, s, i, t)
		if changesISR && i != isr.Leader {
			follower := &s.Replicas[i]
			for _, a := range e.assignments {
				a.perform(&scope{state: s, follower: follower, now: t}, follower)
			}
		}
		return changesISR
	}
}

func (e sideEffectEdit) describe() reference.Edit {
	rule, event := ruleShrink, "leaves"
	if e.onJoin {
		rule, event = ruleJoin, "rejoins"
	}
	effect := e.assignments[0].pastTense()
	if len(e.assignments) > 1 { // the only edit with several assignments sets all variables to 0; see sideEffectEdits
		effect = "set all of its numbers to 0"
	}
	return reference.Edit{
		Rule: rule, Does: fmt.Sprintf("when a follower %s the ISR it %s", event, effect),
		Should: "It should change only the ISR.", Prior: priorPossible,
	}
}

// sideEffectEdits returns the edits that overwrite one of the follower's variables, and those that
// set all of them to 0.
func sideEffectEdits() []edit {
	var edits []edit
	for _, onJoin := range []bool{true, false} {
		var resetAll []assignment
		for _, target := range []variable{followerLEO, lastCaughtUpTime, lastFetchTime, lastFetchLeaderLEO} {
			resetAll = append(resetAll, assignment{target: target, op: opSet, value: constant(0)})
			values := []variable{zero, leaderLEO, highWatermark}
			if target.isTime() {
				values = []variable{zero, now}
			}
			for _, v := range values {
				edits = append(edits, sideEffectEdit{onJoin, []assignment{{target: target, op: opSet, value: termOf(v)}}})
			}
		}
		edits = append(edits, sideEffectEdit{onJoin, resetAll})
	}
	return edits
}
