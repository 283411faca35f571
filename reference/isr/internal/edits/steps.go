package edits

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// This file generates the edits that add, remove or move a step of a command. The correct steps of APPEND are GrowLog
// and RaiseHW. Those of FETCH are CreditCaughtUp (update lastCaughtUpTime), RecordFetch, JoinFetcher and RaiseHW, and
// those of STATUS are ShrinkISR, RaiseHW and Print.

// stepEdit returns an edit that changes which steps the commands perform. rule, does and should become the fields Rule,
// Does and Should of the edit's description, a [reference.Edit].
func stepEdit(rule, does, should string, change func(s *isr.Steps)) explicitEdit {
	description := reference.Edit{Rule: rule, Does: does, Should: should, Prior: priorPlausible}
	return explicitEdit{rulesField: "Steps", description: description, change: func(r *isr.Rules) { change(&r.Steps) }}
}

func stepEdits() []edit {
	const shouldPrintLast = "It should remove late followers, raise the HW, and then print."
	return append(slices.Concat(misplacedShrinkEdits(), lostFetchEdits()),
		stepEdit(ruleWatermark, "it raised the HW only at a FETCH and when it removes a follower", "It should raise the HW after every command.", func(s *isr.Steps) {
			s.Append = steplist.Without(s.Append, isr.RaiseHW)
			s.Status = steplist.Replace(steplist.Without(s.Status, isr.RaiseHW), isr.ShrinkISR, isr.ShrinkAndRaiseHW)
		}),
		stepEdit(ruleShrink, "at STATUS it printed before removing late followers", shouldPrintLast, func(s *isr.Steps) {
			s.Status = steplist.Prepend(steplist.Without(s.Status, isr.Print), isr.Print)
		}),
		stepEdit(ruleWatermark, "at STATUS it printed before raising the HW", shouldPrintLast, func(s *isr.Steps) {
			s.Status = steplist.MoveBefore(s.Status, isr.Print, isr.RaiseHW)
		}),
		stepEdit(ruleWatermark, "at a FETCH it raised the HW before storing the follower's LEO", "It should raise the HW last.", func(s *isr.Steps) {
			s.Fetch = steplist.MoveBefore(s.Fetch, isr.RaiseHW, isr.RecordFetch)
		}),
		stepEdit(ruleWatermark, "at STATUS it printed the raised HW but did not keep it", "It should store the raised HW, so that later commands start from it.", func(s *isr.Steps) {
			s.Status = steplist.Append(steplist.Prepend(s.Status, isr.SaveHW), isr.RestoreHW)
		}),
		stepEdit(ruleJoin, "it also let followers rejoin the ISR at an APPEND", "A follower should rejoin only at its own FETCH.", func(s *isr.Steps) {
			s.Append = steplist.InsertAfter(s.Append, isr.GrowLog, isr.JoinEligible)
		}),
		stepEdit(ruleAppend, "it ignored an APPEND while the ISR is smaller than MIN_ISR", "It should always append; MIN_ISR affects only what STATUS prints.", func(s *isr.Steps) {
			s.Append = steplist.Replace(s.Append, isr.GrowLog, isr.GrowIfAllowed)
		}),
		stepEdit(ruleCaughtUp, "an APPEND set lastCaughtUpTime for each member that has the leader's LEO", "Only a follower's own FETCH should do that.", func(s *isr.Steps) {
			s.Append = steplist.Prepend(s.Append, isr.MarkCaughtUpIfAtLogEnd)
		}),
	)
}

// lostFetchEdits returns two edits that model a program whose FETCH updates only a copy of the follower's state, so
// that the update is lost. In the second edit, the program still uses the copy to decide whether the follower joins the
// ISR. In their descriptions, MayBeCopy makes a report suggest a copy as the cause, and Effect marks a text that
// describes behaviour rather than code.
func lostFetchEdits() []edit {
	const should = "It should update the follower's LEO and its times."
	storesNothing := stepEdit(ruleFetch, "a FETCH stored nothing about the follower", should, func(s *isr.Steps) {
		s.Fetch = steplist.Without(s.Fetch, isr.CreditCaughtUp, isr.RecordFetch)
	})
	storesNothing.description.Effect, storesNothing.description.MayBeCopy = true, true
	onlyJoins := stepEdit(ruleFetch, "a FETCH could add a follower to the ISR, but stored nothing else about it", should, func(s *isr.Steps) {
		s.Fetch = steplist.Without(s.Fetch, isr.CreditCaughtUp, isr.RecordFetch)
		s.Fetch = steplist.Replace(s.Fetch, isr.JoinFetcher, isr.JoinByOffset)
	})
	onlyJoins.description.MayBeCopy = true
	return []edit{storesNothing, onlyJoins}
}

// misplacedShrinkEdits returns the edits that remove late followers at APPEND or FETCH, although only STATUS should
// remove them. These edits do nothing if they are combined with a mistake that has taken the step ShrinkISR out of
// STATUS, because they would keep the diagnosis from recognizing that mistake.
func misplacedShrinkEdits() []edit {
	shrinkEdit := func(does string, change func(s *isr.Steps)) edit {
		return stepEdit(ruleShrink, does, "It should remove them at STATUS, and nowhere else.", func(s *isr.Steps) {
			if slices.Contains(s.Status, isr.ShrinkISR) {
				change(s)
			}
		})
	}
	const also = "it also removed late followers "
	shrinkAndRaise := []isr.Action{isr.ShrinkISR, isr.RaiseHW}
	return []edit{
		shrinkEdit(also+"after each APPEND", func(s *isr.Steps) { s.Append = steplist.Append(s.Append, shrinkAndRaise...) }),
		shrinkEdit(also+"before each APPEND", func(s *isr.Steps) { s.Append = steplist.Prepend(s.Append, shrinkAndRaise...) }),
		shrinkEdit(also+"after each FETCH", func(s *isr.Steps) { s.Fetch = steplist.Append(s.Fetch, shrinkAndRaise...) }),
		shrinkEdit(also+"before each FETCH", func(s *isr.Steps) { s.Fetch = steplist.Prepend(s.Fetch, shrinkAndRaise...) }),
		shrinkEdit(also+"before each FETCH, without raising the HW", func(s *isr.Steps) { s.Fetch = steplist.Prepend(s.Fetch, isr.ShrinkISR) }),
		shrinkEdit("it removed late followers at an APPEND instead of STATUS", func(s *isr.Steps) {
			s.Status = steplist.Without(s.Status, isr.ShrinkISR)
			s.Append = steplist.InsertAfter(s.Append, isr.GrowLog, isr.ShrinkISR)
		}),
	}
}

// inputEdits returns the edits that model a program that swaps two numbers when it parses a command:
// the time and the last argument. They add the step isr.InterceptCommand, which does the swap.
func inputEdits() []edit {
	inputEdit := func(rule, does string, enable func(*interpreter)) edit {
		description := reference.Edit{Rule: rule, Does: does, Should: "It should read the time first.", Prior: priorCommon}
		return explicitEdit{rulesField: "Steps", description: description, change: func(r *isr.Rules) {
			p := interpreterOf(r)
			enable(p)
			p.interceptCommands(r)
		}}
	}
	return []edit{
		inputEdit(ruleAppend, "it swapped the time and the number of records of an APPEND", func(p *interpreter) { p.swapsAppend = true }),
		inputEdit(ruleFetch, "it swapped the time and the offset of a FETCH", func(p *interpreter) { p.swapsFetch = true }),
	}
}
