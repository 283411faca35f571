package edits

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// This file generates the edits in which a loop visits only some of the followers, as after a wrong loop bound or a
// misplaced return. The rules have two such loops: one finds the smallest LEO for the high watermark (HW), and one
// removes late followers from the ISR at STATUS.

// partialLoop is a loop that visits only part of a list of followers.
type partialLoop struct {
	list followerList
	part listPart
}

// followerList is the list that a program loops over.
type followerList uint8

const (
	headerList       followerList = iota // all followers, in the order of REPLICAS
	isrInHeaderOrder                     // the followers in the ISR, in the order of REPLICAS
	isrInJoinOrder                       // the followers in the ISR; one that rejoins comes last
)

// listPart is the part of a list that a loop visits.
type listPart uint8

const (
	onlyFirst listPart = iota
	onlyLast
	allButFirst
	allButLast
)

func partialLoopEdits() []edit {
	var edits []edit
	for list := headerList; list <= isrInJoinOrder; list++ {
		for part := onlyFirst; part <= allButLast; part++ {
			l := partialLoop{list, part}
			forHW := reference.Edit{Rule: ruleWatermark, Does: "its loop for the HW " + l.String(), Should: shouldRaiseHW, Prior: priorPlausible}
			forRemoval := reference.Edit{Rule: ruleShrink, Does: "its loop for removing late followers " + l.String(), Should: shouldCheckAll, Prior: priorPlausible}
			edits = append(edits, l.edit("HighWatermark", forHW, l.useForHW), l.edit("Leaves", forRemoval, useRemovalLoop(l.removeLate)))
		}
	}
	return edits
}

// edit returns an edit that applies change to the named field of isr.Rules. If the loop l visits the ISR in the order
// in which followers joined it, the edit also makes the rules record that order.
func (l partialLoop) edit(field string, description reference.Edit, change func(*isr.Rules)) edit {
	return explicitEdit{field, description, func(r *isr.Rules) {
		if l.list == isrInJoinOrder {
			recordJoinOrder(r)
		}
		change(r)
	}}
}

func (l partialLoop) String() string {
	parts := [...]string{
		onlyFirst: "looked only at the first", onlyLast: "looked only at the last",
		allButFirst: "left out the first", allButLast: "left out the last",
	}
	lists := [...]string{
		headerList: "in REPLICAS", isrInHeaderOrder: "in the ISR",
		isrInJoinOrder: "in the ISR (where one that rejoins comes last)",
	}
	return parts[l.part] + " follower " + lists[l.list]
}

func (list followerList) contains(s *isr.State, follower int) bool {
	return list == headerList || s.Replicas[follower].InISR
}

// precedes reports whether follower a comes before follower b in the list.
func (list followerList) precedes(s *isr.State, a, b int) bool {
	if list == isrInJoinOrder {
		return compareJoinOrder(s, a, b) < 0
	}
	return a < b
}

// visits reports whether the loop visits the follower.
func (l partialLoop) visits(s *isr.State, follower int) bool {
	if !l.list.contains(s, follower) {
		return false
	}
	isFirst, isLast := true, true
	for other := isr.Leader + 1; other < len(s.Replicas); other++ {
		if other == follower || !l.list.contains(s, other) {
			continue
		}
		if l.list.precedes(s, other, follower) {
			isFirst = false
		} else {
			isLast = false
		}
	}
	return [...]bool{onlyFirst: isFirst, onlyLast: isLast, allButFirst: !isFirst, allButLast: !isLast}[l.part]
}

// useForHW changes the rules so that the HW is computed only from the followers that the loop l visits. While the
// original rule runs, each skipped follower is given the leader's LEO, so that it cannot lower the minimum.
func (l partialLoop) useForHW(r *isr.Rules) {
	original := r.HighWatermark
	r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
		savedLEOs := make([]int64, 0, 8) // a constant capacity avoids a heap allocation
		for i := range s.Replicas {
			savedLEOs = append(savedLEOs, s.Replicas[i].LEO)
			if i != isr.Leader && !l.visits(s, i) {
				s.Replicas[i].LEO = s.LeaderLEO()
			}
		}
		smallest := original(c, s, t)
		for i, leo := range savedLEOs {
			s.Replicas[i].LEO = leo
		}
		return smallest
	}
}

// removeLate removes the late followers among those that the loop visits. It chooses them before it
// removes any, because a removal changes which follower is first or last.
func (l partialLoop) removeLate(s *isr.State, isLate func(int) bool) {
	visited := slices.DeleteFunc(followersInISR(s), func(i int) bool { return !l.visits(s, i) })
	for _, i := range visited {
		s.Replicas[i].InISR = !isLate(i)
	}
}
