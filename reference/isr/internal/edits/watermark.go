package edits

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// This file generates the edits that compute the high watermark (HW) wrongly. The correct rules raise it to the
// smallest log end offset (LEO) among the members of the ISR. The edits change the set of replicas, the value that is
// taken from each, the choice among those values, or how the result is combined with the old HW.

const shouldRaiseHW = "It should raise the HW to the smallest LEO among the members of the ISR, the leader included."

// replicaSet selects the replicas from which the HW is computed.
type replicaSet uint8

const (
	isrMembers replicaSet = iota
	allReplicas
	allFollowers
	isrFollowers
	leaderAndNonMembers
	isrMembersWithRecords
)

func (set replicaSet) contains(i int, r *isr.Replica) bool {
	switch set {
	case allReplicas:
		return true
	case allFollowers:
		return i != isr.Leader
	case isrFollowers:
		return i != isr.Leader && r.InISR
	case leaderAndNonMembers:
		return i == isr.Leader || !r.InISR
	case isrMembersWithRecords:
		return r.InISR && r.LEO > 0
	}
	return r.InISR
}

func (set replicaSet) String() string {
	return [...]string{
		isrMembers:            "the members of the ISR",
		allReplicas:           "all replicas",
		allFollowers:          "all followers",
		isrFollowers:          "the followers in the ISR",
		leaderAndNonMembers:   "the leader and the followers outside the ISR",
		isrMembersWithRecords: "the members of the ISR whose LEO is not 0",
	}[set]
}

// aggregate is how one value is chosen from the values of several replicas.
type aggregate uint8

const (
	pickSmallest aggregate = iota
	pickLargest
	pickLast // models a loop that assigns each value without comparing it
)

// prefers reports whether a loop over the replicas takes value in place of chosen, the value that it has chosen so far.
func (a aggregate) prefers(value, chosen int64) bool {
	return a == pickSmallest && value < chosen || a == pickLargest && value > chosen || a == pickLast
}

func (a aggregate) String() string {
	return [...]string{pickSmallest: "smallest", pickLargest: "largest", pickLast: "last"}[a]
}

// watermarkEdit replaces the formula for the value to which the HW is raised.
type watermarkEdit struct {
	pick     aggregate
	replicas replicaSet
	// value holds the variable to read from each follower, and a constant to add to the chosen value. The leader always
	// contributes its LEO.
	value term
}

func (watermarkEdit) field() string { return "HighWatermark" }

func (e watermarkEdit) apply(r *isr.Rules) { r.HighWatermark = e.highWatermark }

func (e watermarkEdit) highWatermark(_ *isr.Config, s *isr.State, _ int64) int64 {
	chosen, found := s.LeaderLEO(), false
	for i := range s.Replicas {
		r := &s.Replicas[i]
		if !e.replicas.contains(i, r) {
			continue
		}
		value := r.LEO
		if i != isr.Leader {
			value = *e.value.variable.address(s, r)
		}
		if !found || e.pick.prefers(value, chosen) {
			chosen, found = value, true
		}
	}
	return chosen + e.value.plus
}

func (e watermarkEdit) describe() reference.Edit {
	name, prior := "LEO", priorPlausible
	if e.value.variable != followerLEO {
		name, prior = e.value.variable.String(), priorPossible
	}
	does := fmt.Sprintf("it raised the HW to the %s %s among %s", e.pick, name, e.replicas)
	if e.value.plus != 0 {
		does, prior = does+map[int64]string{-1: ", minus 1", 1: ", plus 1"}[e.value.plus], priorPossible
	}
	return reference.Edit{Rule: ruleWatermark, Does: does, Should: shouldRaiseHW, Prior: prior}
}

// advanceEdit returns an edit that combines the old HW and the newly computed value with op, instead
// of taking the larger of the two. Effect marks a description of behaviour rather than code, and
// MayBeCopy a behaviour that can also come from updating a copy of the state.
func advanceEdit(op assignOp, does string) edit {
	neverChanges := op == opSkip
	description := reference.Edit{
		Rule: ruleWatermark, Does: does, Should: shouldRaiseHW, Prior: priorPossible, Effect: neverChanges, MayBeCopy: neverChanges,
	}
	return explicitEdit{"Advance", description, func(r *isr.Rules) { r.Advance = op.combine }}
}

func watermarkEdits() []edit {
	edits := []edit{
		advanceEdit(opSkip, "it never raised the HW"),
		advanceEdit(opAdd, "it added the smallest LEO to the HW"),
		advanceEdit(opLower, "it took the minimum of the HW and the smallest LEO"),
	}
	leo := termOf(followerLEO)
	for replicas := isrMembers; replicas <= isrMembersWithRecords; replicas++ {
		edits = append(edits, watermarkEdit{pickLargest, replicas, leo})
		if replicas != isrMembers { // the smallest LEO of the ISR's members is the correct formula, not an edit
			edits = append(edits, watermarkEdit{pickSmallest, replicas, leo})
		}
	}
	for _, value := range []term{
		{variable: followerLEO, plus: -1}, {variable: followerLEO, plus: 1},
		termOf(lastFetchLeaderLEO), termOf(lastCaughtUpTime), termOf(lastFetchTime),
	} {
		edits = append(edits, watermarkEdit{pickSmallest, isrMembers, value})
	}
	printsPlusOne := explicitEdit{
		"ReportedHW",
		reference.Edit{Rule: ruleWatermark, Does: "it printed the HW plus 1", Should: "It should print the HW itself.", Prior: priorPossible},
		func(r *isr.Rules) { r.ReportedHW = func(hw int64) int64 { return hw + 1 } },
	}
	return append(edits, watermarkEdit{pickLast, isrMembers, leo}, printsPlusOne)
}
