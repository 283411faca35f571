package mistakes

import (
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// alteredVariants returns versions of a mistake in which a constant of its rule is changed too, as
// in a program that makes the mistake and is also off by one. They prevent false diagnoses: a
// program that matches one of them is not reported as making the mistake. A mutator is a function
// that changes the rules in place.
func alteredVariants(m Mistake) []mutator {
	return reference.VariantPer(constantChanges[m.Replaces], func(r *isr.Rules, change mutator) {
		m.Apply(r)
		change(r)
	})
}

// constantChanges maps a field of isr.Rules to changes that double, halve or shift a number that the
// rule compares or returns. Each change wraps the current rule.
var constantChanges = map[string][]mutator{
	"Leaves": { // whether a follower is removed from the ISR
		changeLagMax(func(lag int64) int64 { return 2 * lag }),
		changeLagMax(func(lag int64) int64 { return lag / 2 }),
		changeLagMax(func(lag int64) int64 { return lag + 1 }),
		changeLagMax(func(lag int64) int64 { return lag - 1 }),
	},
	"CaughtUp":      {shiftCaughtUpOffset(1), shiftCaughtUpOffset(-1)},
	"Joins":         {shiftJoinHW(1), shiftJoinHW(-1)},
	"HighWatermark": {shiftHW(1), shiftHW(-1)},
	"AcceptsWrites": {shiftISRSize(1), shiftISRSize(-1)},
}

func changeLagMax(change func(lag int64) int64) mutator {
	return wrapLeaves(func(leaves condition, c *isr.Config, s *isr.State, replica int, t int64) bool {
		changed := *c
		changed.LagMax = change(c.LagMax)
		return leaves(&changed, s, replica, t)
	})
}

func shiftCaughtUpOffset(delta int64) mutator {
	return func(r *isr.Rules) {
		caughtUp := r.CaughtUp
		r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
			return caughtUp(s, follower, t, offset+delta)
		}
	}
}

// shiftJoinHW returns a change with which the rule for joining the ISR sees a HW that is off by delta. All other rules
// see the true HW.
func shiftJoinHW(delta int64) mutator {
	return wrapJoins(func(joins condition, c *isr.Config, s *isr.State, follower int, t int64) bool {
		s.HW += delta
		defer func() { s.HW -= delta }()
		return joins(c, s, follower, t)
	})
}

func shiftHW(delta int64) mutator {
	return wrapWatermark(func(_ *isr.Config, _ *isr.State, hw int64) int64 { return hw + delta })
}

func shiftISRSize(delta int) mutator {
	return func(r *isr.Rules) {
		accepts := r.AcceptsWrites
		r.AcceptsWrites = func(c *isr.Config, size int) bool { return accepts(c, size+delta) }
	}
}
