package edits

import (
	"cmp"
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// written is an edit whose behaviour and description are both spelled out, rather than derived from
// data. It is used for changes to the structure of a program.
type written struct {
	replaces string
	words    reference.Edit
	change   func(*isr.Rules)
}

func (e written) field() string            { return e.replaces }
func (e written) apply(r *isr.Rules)       { e.change(r) }
func (e written) describe() reference.Edit { return e.words }

func steps(rule, does, should string, change func(s *isr.Steps)) written {
	return written{"Steps", reference.Edit{Rule: rule, Does: does, Should: should, Prior: plausible}, func(r *isr.Rules) { change(&r.Steps) }}
}

// orderEdits returns the edits that add, remove or move a step of a command.
func orderEdits() []edit {
	const printLast = "It should remove late followers, raise the HW, and then print."
	ignored := steps(ruleFetch, "a FETCH stored nothing about the follower", "It should update the follower's LEO and its times.", func(s *isr.Steps) {
		s.Fetch = steplist.Without(steplist.Without(s.Fetch, isr.CreditCaughtUp), isr.RecordFetch)
	})
	ignored.words.Effect, ignored.words.MayBeCopy = true, true
	const raiseAlways = "It should raise the HW after every command."
	return append(checkEdits(), ignored, joinByOffsetAlone(),
		steps(ruleWatermark, "it raised the HW only at a FETCH and when it removes a follower", raiseAlways, func(s *isr.Steps) {
			s.Append = steplist.Without(s.Append, isr.RaiseHW)
			s.Status = steplist.Replace(steplist.Without(s.Status, isr.RaiseHW), isr.ShrinkISR, isr.ShrinkAndRaiseHW)
		}),
		steps(ruleShrink, "at STATUS it printed before removing late followers", printLast, func(s *isr.Steps) {
			s.Status = steplist.Prepend(steplist.Without(s.Status, isr.Print), isr.Print)
		}),
		steps(ruleWatermark, "at STATUS it printed before raising the HW", printLast, func(s *isr.Steps) {
			s.Status = steplist.MoveBefore(s.Status, isr.Print, isr.RaiseHW)
		}),
		steps(ruleWatermark, "at a FETCH it raised the HW before storing the follower's LEO", "It should raise the HW last.", func(s *isr.Steps) {
			s.Fetch = steplist.MoveBefore(s.Fetch, isr.RaiseHW, isr.RecordFetch)
		}),
		steps(ruleWatermark, "at STATUS it printed the raised HW but did not keep it", "It should store the raised HW, so that later commands start from it.", func(s *isr.Steps) {
			s.Status = steplist.Append(steplist.Prepend(s.Status, isr.SaveHW), isr.RestoreHW)
		}),
		steps(ruleJoin, "it also let followers rejoin the ISR at an APPEND", "A follower should rejoin only at its own FETCH.", func(s *isr.Steps) {
			s.Append = steplist.InsertAfter(s.Append, isr.GrowLog, isr.JoinEligible)
		}),
		steps(ruleAppend, "it ignored an APPEND while the ISR is smaller than MIN_ISR", "It should always append; MIN_ISR affects only what STATUS prints.", func(s *isr.Steps) {
			s.Append = steplist.Replace(s.Append, isr.GrowLog, isr.GrowIfAllowed)
		}),
		steps(ruleCaughtUp, "an APPEND made each member that has the leader's LEO caught up", "Only a follower's own FETCH should do that.", func(s *isr.Steps) {
			s.Append = steplist.Prepend(s.Append, isr.RenewLevel)
		}),
	)
}

// joinByOffsetAlone models a program whose FETCH updates only a copy of the follower's state. The
// program uses the copy to decide whether the follower joins the ISR, and then loses the update.
func joinByOffsetAlone() edit {
	e := steps(ruleFetch, "a FETCH could add a follower to the ISR, but stored nothing else about it", "It should update the follower's LEO and its times.", func(s *isr.Steps) {
		s.Fetch = steplist.Replace(steplist.Without(steplist.Without(s.Fetch, isr.CreditCaughtUp), isr.RecordFetch), isr.JoinFetcher, isr.JoinByOffset)
	})
	e.words.MayBeCopy = true
	return e
}

// checkEdits returns the edits that remove late followers at APPEND or FETCH, although only STATUS
// should. They do nothing if a mistake has already removed that step from STATUS, because they
// would hide that mistake.
func checkEdits() []edit {
	check := []isr.Action{isr.ShrinkISR, isr.RaiseHW}
	at := func(does string, change func(s *isr.Steps)) edit {
		return steps(ruleShrink, does, "It should remove them at STATUS, and nowhere else.", func(s *isr.Steps) {
			if slices.Contains(s.Status, isr.ShrinkISR) {
				change(s)
			}
		})
	}
	const also = "it also removed late followers "
	return []edit{
		at(also+"after each APPEND", func(s *isr.Steps) { s.Append = steplist.Append(s.Append, check...) }),
		at(also+"before each APPEND", func(s *isr.Steps) { s.Append = steplist.Prepend(s.Append, check...) }),
		at(also+"after each FETCH", func(s *isr.Steps) { s.Fetch = steplist.Append(s.Fetch, check...) }),
		at(also+"before each FETCH", func(s *isr.Steps) { s.Fetch = steplist.Prepend(s.Fetch, check...) }),
		at(also+"before each FETCH, without raising the HW", func(s *isr.Steps) { s.Fetch = steplist.Prepend(s.Fetch, isr.ShrinkISR) }),
		at("it removed late followers at an APPEND instead of STATUS", func(s *isr.Steps) {
			s.Status, s.Append = steplist.Without(s.Status, isr.ShrinkISR), steplist.InsertAfter(s.Append, isr.GrowLog, isr.ShrinkISR)
		}),
	}
}

// dataEdits returns the edits that model bugs in how a program stores its data, such as changing a
// list while looping over it, or using unsigned numbers.
func dataEdits() []edit {
	words := func(rule, does, should string) reference.Edit {
		return reference.Edit{Rule: rule, Does: does, Should: should, Prior: plausible}
	}
	const skipped = "it skipped the follower after each one that it removes, as when a list is changed inside a loop over it"
	return []edit{
		written{"Leaves", words(ruleShrink, skipped, shouldCheckAll), wrapLeaves(skipAfterRemoval)},
		written{"Leaves", words(ruleShrink, skipped, shouldCheckAll), func(r *isr.Rules) { rejoinAtEnd(r); wrapLeaves(skipAfterRemoval)(r) }},
		written{"Leaves", words(ruleShrink, "it removed every follower while the current time is below LAG_MAX, as when t - LAG_MAX wraps around in an unsigned type",
			"It should compare t - lastCaughtUpTime with LAG_MAX."), wrapAround},
		written{"Leaves", words(ruleShrink, "it removed at most one follower at each STATUS", shouldCheckAll), wrapLeaves(removeFirstOnly)},
		written{"Leaves", words(ruleShrink, "STATUS rebuilt the ISR from all followers that are not late", "It should only remove followers; one rejoins at its own FETCH."), wrapLeaves(readmit)},
	}
}

func wrapAround(r *isr.Rules) {
	leaves := r.Leaves
	r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		return leaves(c, s, i, t) || i != isr.Leader && t < c.LagMax
	}
}

// wrapLeaves returns an edit that replaces the loop in which STATUS removes late followers. The
// original loop calls Rules.Leaves for each ISR member, starting with the leader. The new Leaves
// therefore runs the given loop once, when it is called for the leader, and always returns false.
func wrapLeaves(loop func(s *isr.State, late func(i int) bool)) func(*isr.Rules) {
	return func(r *isr.Rules) {
		leaves := r.Leaves
		r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
			if i == isr.Leader {
				loop(s, func(k int) bool { return leaves(c, s, k, t) })
			}
			return false
		}
	}
}

// followersInISR returns the followers in the ISR, sorted by Replica.Noted, in which rejoinAtEnd
// records the order in which they rejoined.
func followersInISR(s *isr.State) []int {
	var list []int
	for i := isr.Leader + 1; i < len(s.Replicas); i++ {
		if s.Replicas[i].InISR {
			list = append(list, i)
		}
	}
	slices.SortStableFunc(list, func(a, b int) int { return cmp.Compare(s.Replicas[a].Noted, s.Replicas[b].Noted) })
	return list
}

// rejoinAtEnd models a program that keeps the ISR in a list and appends a follower when it rejoins.
func rejoinAtEnd(r *isr.Rules) {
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

func skipAfterRemoval(s *isr.State, late func(int) bool) {
	list := followersInISR(s)
	for at := 0; at < len(list); at++ {
		if late(list[at]) {
			s.Replicas[list[at]].InISR = false
			at++
		}
	}
}

func removeFirstOnly(s *isr.State, late func(int) bool) {
	list := followersInISR(s)
	if at := slices.IndexFunc(list, late); at >= 0 {
		s.Replicas[list[at]].InISR = false
	}
}

func readmit(s *isr.State, late func(int) bool) {
	for i := isr.Leader + 1; i < len(s.Replicas); i++ {
		s.Replicas[i].InISR = !late(i)
	}
}
