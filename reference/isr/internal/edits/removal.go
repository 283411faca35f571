package edits

import (
	"cmp"
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// This file generates the edits that model bugs in the loop with which STATUS removes late followers from the ISR. A
// follower is late if it was last caught up more than LAG_MAX ago.

const shouldCheckAll = "It should check every follower at each STATUS."

func removalEdits() []edit {
	removalEdit := func(does, should string, change func(*isr.Rules)) edit {
		description := reference.Edit{Rule: ruleShrink, Does: does, Should: should, Prior: priorPlausible}
		return explicitEdit{rulesField: "Leaves", description: description, change: change}
	}
	const skipsNext = "it skipped the next follower after each removal, as when a list is changed inside a loop over it"
	return []edit{
		removalEdit(skipsNext, shouldCheckAll, useRemovalLoop(skipAfterRemoval)),
		removalEdit(skipsNext, shouldCheckAll, func(r *isr.Rules) {
			recordJoinOrder(r)
			useRemovalLoop(skipAfterRemoval)(r)
		}),
		removalEdit("it removed every follower while the current time is below LAG_MAX, as when t - LAG_MAX wraps around in an unsigned type",
			"It should compare t - lastCaughtUpTime with LAG_MAX.", unsignedUnderflow),
		removalEdit("it removed at most one follower at each STATUS", shouldCheckAll, useRemovalLoop(removeFirstOnly)),
		removalEdit("STATUS rebuilt the ISR from all followers that are not late",
			"It should only remove followers; one rejoins at its own FETCH.", useRemovalLoop(rebuildISR)),
	}
}

func unsignedUnderflow(r *isr.Rules) {
	leaves := r.Leaves
	r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		return leaves(c, s, i, t) || i != isr.Leader && t < c.LagMax
	}
}

// useRemovalLoop returns a function that makes the rules use the given loop at STATUS. The original
// loop calls Rules.Leaves for each ISR member, starting with the leader. The new Leaves therefore
// runs the given loop once, when it is called for the leader, and always returns false.
func useRemovalLoop(loop func(s *isr.State, isLate func(follower int) bool)) func(*isr.Rules) {
	return func(r *isr.Rules) {
		leaves := r.Leaves
		r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
			if i == isr.Leader {
				loop(s, func(follower int) bool { return leaves(c, s, follower, t) })
			}
			return false
		}
	}
}

func skipAfterRemoval(s *isr.State, isLate func(int) bool) {
	followers := followersInISR(s)
	for i := 0; i < len(followers); i++ {
		if isLate(followers[i]) {
			s.Replicas[followers[i]].InISR = false
			i++
		}
	}
}

func removeFirstOnly(s *isr.State, isLate func(int) bool) {
	followers := followersInISR(s)
	if i := slices.IndexFunc(followers, isLate); i >= 0 {
		s.Replicas[followers[i]].InISR = false
	}
}

func rebuildISR(s *isr.State, isLate func(int) bool) {
	for i := isr.Leader + 1; i < len(s.Replicas); i++ {
		s.Replicas[i].InISR = !isLate(i)
	}
}

// recordJoinOrder models a program that keeps the ISR in a list and appends a follower when it
// rejoins. It counts the joins in the scratch field State.Noted, and stores the number of each
// follower's latest join in its Replica.Noted.
func recordJoinOrder(r *isr.Rules) {
	joins := r.Joins
	r.Joins = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		if !joins(c, s, i, t) {
			return false
		}
		s.Noted++
		s.Replicas[i].Noted = s.Noted
		return true
	}
}

// compareJoinOrder orders followers a and b by when they last rejoined the ISR, as recordJoinOrder stores it. Followers
// without a recorded join come first, in the order of REPLICAS.
func compareJoinOrder(s *isr.State, a, b int) int {
	return cmp.Or(cmp.Compare(s.Replicas[a].Noted, s.Replicas[b].Noted), cmp.Compare(a, b))
}

// followersInISR returns the indices of the followers in the ISR, sorted by compareJoinOrder.
func followersInISR(s *isr.State) []int {
	var followers []int
	for i := isr.Leader + 1; i < len(s.Replicas); i++ {
		if s.Replicas[i].InISR {
			followers = append(followers, i)
		}
	}
	slices.SortFunc(followers, func(a, b int) int { return compareJoinOrder(s, a, b) })
	return followers
}
