package edits

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// startEdits returns the edits that change the initial state. In the correct one, every number is 0 and every replica
// is in the ISR.
func startEdits() []edit {
	edits := []edit{initialValueEdit(lastCaughtUpTime, termOf(lagMax))}
	for _, target := range []variable{leaderLEO, highWatermark, followerLEO, lastCaughtUpTime, lastFetchTime} {
		edits = append(edits, initialValueEdit(target, constant(-1)), initialValueEdit(target, constant(1)))
	}
	const firstFollower = isr.Leader + 1
	return append(edits,
		initialISREdit("only the first follower", func(_ *isr.Config, i int) bool { return i <= firstFollower }),
		initialISREdit("every follower except the first", func(_ *isr.Config, i int) bool { return i != firstFollower }),
		initialISREdit("every follower except the last", func(c *isr.Config, i int) bool { return i == isr.Leader || i < len(c.Replicas)-1 }),
		initialISREdit("only the first MIN_ISR replicas", func(c *isr.Config, i int) bool { return i < c.MinISR }),
	)
}

// initialValueEdit returns an edit that makes target start at value. If target is a follower's
// variable, it does so for every follower.
func initialValueEdit(target variable, value term) edit {
	does := fmt.Sprintf("%s started at %s", target, value)
	description := reference.Edit{Rule: ruleStart, Does: does, Should: "It should start at 0.", Prior: priorPlausible}
	return afterStart(description, func(c *isr.Config, s *isr.State) {
		env := scope{config: c}
		if target == leaderLEO || target == highWatermark {
			*target.address(s, nil) = env.eval(value)
			return
		}
		for i := isr.Leader + 1; i < len(s.Replicas); i++ {
			*target.address(s, &s.Replicas[i]) = env.eval(value)
		}
	})
}

// initialISREdit returns an edit with which the ISR starts with only the replicas for which keep returns true. members
// is the phrase by which a report refers to these replicas.
func initialISREdit(members string, keep func(c *isr.Config, replica int) bool) edit {
	does := members + " started in the ISR"
	description := reference.Edit{Rule: ruleStart, Does: does, Should: "Every replica should start in it.", Prior: priorPossible}
	return afterStart(description, func(c *isr.Config, s *isr.State) {
		for i := range s.Replicas {
			s.Replicas[i].InISR = s.Replicas[i].InISR && keep(c, i)
		}
	})
}

// afterStart returns an edit that calls change on the state that Rules.Start has initialized.
func afterStart(description reference.Edit, change func(*isr.Config, *isr.State)) edit {
	return explicitEdit{rulesField: "Start", description: description, change: func(r *isr.Rules) {
		start := r.Start
		r.Start = func(c *isr.Config, s *isr.State) {
			start(c, s)
			change(c, s)
		}
	}}
}
