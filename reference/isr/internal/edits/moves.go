package edits

import (
	"fmt"

	"isrgrade/internal/textfmt"
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// This file generates the edits that put correct assignments in the wrong place. Every FETCH should first apply the
// caught-up rule, an if statement with two branches that updates lastCaughtUpTime (see interpreter.go), and then store
// the follower's LEO, lastFetchLeaderLEO and lastFetchTime. These edits move one or more of the three assignments
// before or into the if statement, put them under another condition, or remove them.

// placement says at which point of a FETCH, or under which condition, a program performs an assignment. The branches in
// the names of the constants are those of the caught-up rule (see [interpreter]).
type placement uint8

const (
	onEveryFetch placement = iota // the correct placement
	inFirstBranch
	inSecondBranch
	inEitherBranch
	inNeitherBranch
	exceptInSecondBranch
	exceptInFirstBranch
	beforeCaughtUpRule
	ifInISR
	ifOutsideISR
	ifOffsetAdvanced
	numPlacements
)

// appliesAfter reports whether the assignment is performed after the caught-up rule has taken
// branch b, in a FETCH from offset. follower is the state from before that FETCH.
func (p placement) appliesAfter(b branch, follower *isr.Replica, offset int64) bool {
	switch p {
	case inFirstBranch:
		return b == firstBranch
	case inSecondBranch:
		return b == secondBranch
	case inEitherBranch:
		return b != neitherBranch
	case inNeitherBranch:
		return b == neitherBranch
	case exceptInSecondBranch:
		return b != secondBranch
	case exceptInFirstBranch:
		return b != firstBranch
	case beforeCaughtUpRule: // interpreter.beginCommand has already performed the assignment
		return false
	case ifInISR:
		return follower.InISR
	case ifOutsideISR:
		return !follower.InISR
	case ifOffsetAdvanced:
		return offset > follower.LEO
	}
	return true
}

func (p placement) String() string {
	return [...]string{
		onEveryFetch:         "on every FETCH",
		inFirstBranch:        "only in the first branch of the caught-up rule",
		inSecondBranch:       "only in the second branch of the caught-up rule",
		inEitherBranch:       "only when a branch of the caught-up rule applies",
		inNeitherBranch:      "only when neither branch of the caught-up rule applies",
		exceptInSecondBranch: "always, except in the second branch of the caught-up rule",
		exceptInFirstBranch:  "always, except in the first branch of the caught-up rule",
		beforeCaughtUpRule:   "before applying the caught-up rule",
		ifInISR:              "only for a follower in the ISR",
		ifOutsideISR:         "only for a follower outside the ISR",
		ifOffsetAdvanced:     "only when the fetch offset is above the follower's LEO",
	}[p]
}

// prior estimates how likely a student is to put an assignment at this point of a FETCH, or under this condition.
func (p placement) prior() int {
	switch p {
	case beforeCaughtUpRule:
		return priorCommon
	case inSecondBranch, inEitherBranch:
		return priorPlausible
	case inNeitherBranch, exceptInSecondBranch, exceptInFirstBranch:
		return priorRare
	}
	return priorPossible
}

// moveEdit moves or removes some of the three assignments that end a FETCH: those to the follower's LEO,
// lastFetchLeaderLEO and lastFetchTime. sites says which assignments it changes, and when says where they run instead.
type moveEdit struct {
	sites  []assignmentSite
	when   placement
	remove bool
}

// field names the field of isr.Rules that the edit is listed under. If the edit moves assignments that different fields
// make, it is the field that makes the last assignment.
func (e moveEdit) field() string { return assignmentSites[e.sites[len(e.sites)-1]].field }

func (e moveEdit) apply(r *isr.Rules) {
	p := interpreterOf(r)
	for _, site := range e.sites {
		p.assignments[site].when = e.when
		if e.remove {
			p.assignments[site].op = opSkip
		}
		p.install(r, assignmentSites[site].field)
	}
}

func (e moveEdit) describe() reference.Edit {
	var names []string
	for _, site := range e.sites {
		names = append(names, correctAssignments[site].target.String())
	}
	targets, pronoun := textfmt.JoinAnd(names), "it"
	if len(names) > 1 {
		pronoun = "them"
	}
	d := reference.Edit{
		Rule:   assignmentSites[e.sites[0]].rule,
		Does:   fmt.Sprintf("it stored %s %s", targets, e.when),
		Should: fmt.Sprintf("It should store %s on every FETCH, after the caught-up rule.", pronoun),
		Prior:  e.when.prior(),
	}
	if e.remove {
		d.Does, d.Prior = "it never stored "+targets, priorPlausible
	}
	return d
}

// moveEdits returns the edits that move or remove the three assignments that end a FETCH, for every non-empty subset of
// those assignments.
func moveEdits() []edit {
	var edits []edit
	for _, sites := range [][]assignmentSite{
		{storeFollowerLEO},
		{storeLastFetchLEO},
		{storeLastFetchTime},
		{storeLastFetchLEO, storeLastFetchTime},
		{storeFollowerLEO, storeLastFetchLEO},
		{storeFollowerLEO, storeLastFetchTime},
		{storeFollowerLEO, storeLastFetchLEO, storeLastFetchTime},
	} {
		for when := onEveryFetch + 1; when < numPlacements; when++ {
			edits = append(edits, moveEdit{sites: sites, when: when})
		}
		if len(sites) > 1 { // assignmentEdits covers the removal of a single assignment
			edits = append(edits, moveEdit{sites: sites, remove: true})
		}
	}
	return edits
}
