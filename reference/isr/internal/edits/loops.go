package edits

import (
	"fmt"
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

const shouldCheckAll = "It should check every follower at each STATUS."

// shortLoop models a loop that visits only part of a list of followers.
type shortLoop struct {
	list followerList
	part listPart
}

// followerList is the list that a program loops over.
type followerList uint8

const (
	listedFollowers followerList = iota // all followers, in the order of REPLICAS
	listedMembers                       // the followers in the ISR, in the order of REPLICAS
	joinedMembers                       // the followers in the ISR; one that rejoins comes last
)

// listPart is the part of a list that a loop visits.
type listPart uint8

const (
	onlyFirst listPart = iota
	onlyLast
	allButFirst
	allButLast
)

func (l shortLoop) String() string {
	return [...]string{"looked only at the first", "looked only at the last", "left out the first", "left out the last"}[l.part] + " follower" +
		[...]string{" in REPLICAS", " in the ISR", " in the ISR (where one that rejoins comes last)"}[l.list]
}

// visits reports whether the loop visits follower i.
func (l shortLoop) visits(s *isr.State, i int) bool {
	first, last := true, true
	for k := isr.Leader + 1; k < len(s.Replicas); k++ {
		if k == i || l.list != listedFollowers && !s.Replicas[k].InISR {
			continue
		}
		before := k < i
		if other, own := s.Replicas[k].Noted, s.Replicas[i].Noted; l.list == joinedMembers && other != own {
			before = other < own
		}
		first, last = first && !before, last && before
	}
	inList := l.list == listedFollowers || s.Replicas[i].InISR
	return inList && [...]bool{first, last, !first, !last}[l.part]
}

// edit returns the edit that makes a rule use this loop.
func (l shortLoop) edit(field, rule, does, should string, change func(*isr.Rules)) edit {
	words := reference.Edit{Rule: rule, Does: fmt.Sprintf(does, l), Should: should, Prior: plausible}
	return written{field, words, func(r *isr.Rules) {
		if l.list == joinedMembers {
			rejoinAtEnd(r)
		}
		change(r)
	}}
}

// shortenMinimum hides the followers that the loop skips from the HW's minimum, by giving them the
// leader's LEO while it is computed.
func (l shortLoop) shortenMinimum(r *isr.Rules) {
	highWatermark := r.HighWatermark
	r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
		leos := make([]int64, 0, 8) // a constant capacity avoids a heap allocation
		for i := range s.Replicas {
			if leos = append(leos, s.Replicas[i].LEO); i != isr.Leader && !l.visits(s, i) {
				s.Replicas[i].LEO = s.LeaderLEO()
			}
		}
		smallest := highWatermark(c, s, t)
		for i, leo := range leos {
			s.Replicas[i].LEO = leo
		}
		return smallest
	}
}

// check removes the late followers among those that the loop visits. It chooses them before it
// removes any, because a removal changes which follower is first or last.
func (l shortLoop) check(s *isr.State, late func(int) bool) {
	for _, i := range slices.DeleteFunc(followersInISR(s), func(i int) bool { return !l.visits(s, i) }) {
		s.Replicas[i].InISR = !late(i)
	}
}

// loopEdits returns the edits that shorten the loop of the HW's minimum or that of the check.
func loopEdits() []edit {
	var all []edit
	for list := listedFollowers; list <= joinedMembers; list++ {
		for part := onlyFirst; part <= allButLast; part++ {
			l := shortLoop{list, part}
			all = append(all,
				l.edit("HighWatermark", ruleWatermark, "its loop for the HW %s", shouldRaise, l.shortenMinimum),
				l.edit("Leaves", ruleShrink, "its loop for removing late followers %s", shouldCheckAll, wrapLeaves(l.check)))
		}
	}
	return all
}
