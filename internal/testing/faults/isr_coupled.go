package faults

import (
	"fmt"

	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// The coupled faults of isr are finer than those of the other tracks. They test their condition at the moment of the
// decision, and it may be about the follower whom the decision concerns.

// A moment is what a condition can see when a rule decides about a follower.
type moment struct {
	*config
	*state
	follower isr.Replica // with the LEO of its present fetch; Noted is 1 if it has ever left the ISR
	now      int64
	progress int64 // by how much the present fetch has changed the follower's LEO; 1 outside a fetch
}

type followerCondition struct {
	name  string
	holds func(moment) bool
}

func followerConditions() []followerCondition {
	isLate := func(m moment) bool { return m.now-m.follower.LastCaughtUpTime > m.LagMax }
	return []followerCondition{
		{"the follower has not fetched before", func(m moment) bool { return !m.follower.Fetched }},
		{"the follower has no record", func(m moment) bool { return m.follower.LEO == 0 }},
		{"the follower is at the log end", func(m moment) bool { return m.follower.LEO == m.LeaderLEO() }},
		{"the follower has reached the HW", func(m moment) bool { return m.follower.LEO >= m.HW }},
		{"the follower is below the HW", func(m moment) bool { return m.follower.LEO < m.HW }},
		{"the follower is outside", func(m moment) bool { return !m.follower.InISR }},
		{"the follower has left before", func(m moment) bool { return m.follower.Noted == 1 }},
		{"the follower is late", isLate},
		{"the follower is in time", func(m moment) bool { return !isLate(m) }},
		{"the follower makes no progress", func(m moment) bool { return m.progress == 0 }},
		{"the follower goes back", func(m moment) bool { return m.progress < 0 }},
	}
}

// A coupling forces one decision while its condition holds.
type coupling struct {
	decision string
	answer   bool
	when     followerCondition
}

// The decisions that a coupling can force. The last two are not about a follower.
const (
	firstBranch  = "the first branch"
	secondBranch = "the second branch"
	rejoining    = "rejoining"
	leaving      = "leaving"
	movingHW     = "moving the HW"
	accepting    = "accepting writes"
)

func coupledISRFaults(exercise *gen.Exercise) (all []Fault) {
	var general []followerCondition
	for _, of := range isrConditions() {
		general = append(general, followerCondition{of.name, func(m moment) bool {
			return of.holds(m.config, m.state)
		}})
	}
	for _, decision := range []string{firstBranch, secondBranch, rejoining, leaving, movingHW, accepting} {
		conditions := general
		if decision != movingHW && decision != accepting {
			conditions = append(followerConditions(), general...)
		}
		for _, when := range conditions {
			all = append(all, coupling{decision, true, when}.fault(exercise),
				coupling{decision, false, when}.fault(exercise))
		}
	}
	return all
}

func (k coupling) fault(exercise *gen.Exercise) Fault {
	machine, faulty := isr.Machine(), isr.Machine()
	faulty.Step = func(c *config, s *state, _ *isr.Rules, command *reference.Command, reply *reference.Reply) {
		rules := k.rulesFor(c, s, isr.FromGeneric(command))
		machine.Step(c, s, &rules, command, reply)
	}
	name := fmt.Sprintf("%s is %t while %s", k.decision, k.answer, k.when.name)
	return Fault{Name: name, model: reference.NewModel(exercise.Grammar, exercise.NewValidator, faulty, nil)}
}

// rulesFor returns the rules for one command, given the state before it.
func (k coupling) rulesFor(c *config, s *state, command isr.Command) isr.Rules {
	before := s.Replicas[command.Follower]
	decide := func(decision string, i int, correct bool) bool {
		m := moment{config: c, state: s, follower: s.Replicas[i], now: command.Time, progress: 1}
		if command.Kind == isr.Fetch {
			m.follower.LEO, m.follower.Fetched, m.progress = command.Offset, before.Fetched, command.Offset-before.LEO
		}
		if decision == k.decision && k.when.holds(m) {
			return k.answer
		}
		return correct
	}
	correct, rules := isr.CorrectRules(), isr.CorrectRules()
	rules.CaughtUp = func(_ *state, i int, now, offset int64) int64 {
		switch {
		case decide(firstBranch, i, offset >= s.LeaderLEO()):
			return max(before.LastCaughtUpTime, now)
		case decide(secondBranch, i, offset >= before.LastFetchLeaderLEO):
			return max(before.LastCaughtUpTime, before.LastFetchTime)
		}
		return before.LastCaughtUpTime
	}
	rules.Joins = func(_ *config, _ *state, i int, now int64) bool {
		return decide(rejoining, i, correct.Joins(c, s, i, now))
	}
	rules.Leaves = func(_ *config, _ *state, i int, now int64) bool {
		leaves := i != isr.Leader && decide(leaving, i, correct.Leaves(c, s, i, now))
		s.Replicas[i].Noted |= reference.Bit(leaves)
		return leaves
	}
	rules.Advance = func(hw, candidate int64) int64 {
		if decide(movingHW, isr.Leader, candidate > hw) {
			return candidate
		}
		return hw
	}
	rules.AcceptsWrites = func(_ *config, size int) bool { return decide(accepting, isr.Leader, size >= c.MinISR) }
	return rules
}
