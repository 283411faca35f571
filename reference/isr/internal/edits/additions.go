package edits

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// The edits in this file wrap an existing rule instead of replacing it, so they can be combined
// with a mistake that replaces the same rule.

// sideEffectEdit performs extra assignments when a follower joins the ISR or, if onJoin is false,
// when it leaves.
type sideEffectEdit struct {
	onJoin bool
	stores []assignment
}

func (e sideEffectEdit) field() string {
	if e.onJoin {
		return "Joins"
	}
	return "Leaves"
}

func (e sideEffectEdit) apply(r *isr.Rules) {
	rule := &r.Leaves
	if e.onJoin {
		rule = &r.Joins
	}
	test := *rule
	*rule = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		holds := test(c, s, i, t)
		if holds && i != isr.Leader {
			for _, one := range e.stores {
				one.perform(&scope{state: s, follower: &s.Replicas[i], time: t}, &s.Replicas[i])
			}
		}
		return holds
	}
}

func (e sideEffectEdit) describe() reference.Edit {
	rule, event := ruleShrink, "leaves"
	if e.onJoin {
		rule, event = ruleJoin, "rejoins"
	}
	did := e.stores[0].phrase(true)
	if len(e.stores) > 1 {
		did = "set all of its numbers to 0"
	}
	return reference.Edit{
		Rule: rule, Does: fmt.Sprintf("when a follower %s the ISR it %s", event, did),
		Should: "It should change only the ISR.", Prior: possible,
	}
}

func sideEffectEdits() []edit {
	var all []edit
	for _, onJoin := range []bool{true, false} {
		var reset []assignment
		for _, target := range []variable{followerLEO, caughtUpTime, fetchTime, fetchLeaderLEO} {
			reset = append(reset, assignment{target: target, mode: set})
			values := []variable{zero, leaderLEO, highWatermark}
			if target.isTime() {
				values = []variable{zero, now}
			}
			for _, v := range values {
				all = append(all, sideEffectEdit{onJoin, []assignment{{target: target, mode: set, from: term{v, 0}}}})
			}
		}
		all = append(all, sideEffectEdit{onJoin, reset})
	}
	return all
}

// startEdit changes the initial value of a variable.
type startEdit struct {
	target variable
	value  term
}

func (startEdit) field() string { return "Start" }

func (e startEdit) apply(r *isr.Rules) {
	start := r.Start
	r.Start = func(c *isr.Config, s *isr.State) {
		start(c, s)
		for i := range s.Replicas {
			if (i == isr.Leader) == (e.target == leaderLEO || e.target == highWatermark) {
				*stored(e.target, s, &s.Replicas[i]) = (&scope{config: c}).value(e.value)
			}
		}
	}
}

func (e startEdit) describe() reference.Edit {
	return reference.Edit{Rule: ruleStart, Does: fmt.Sprintf("%s started at %s", e.target, e.value), Should: "It should start at 0.", Prior: plausible}
}

func startEdits() []edit {
	all := []edit{startEdit{caughtUpTime, term{lagMax, 0}}}
	for _, target := range []variable{leaderLEO, highWatermark, followerLEO, caughtUpTime, fetchTime} {
		all = append(all, startEdit{target, term{zero, -1}}, startEdit{target, term{zero, 1}})
	}
	for _, one := range []struct {
		who string
		out func(c *isr.Config, i int) bool
	}{
		{"only the first follower", func(_ *isr.Config, i int) bool { return i > 1 }},
		{"every follower but the first", func(_ *isr.Config, i int) bool { return i == 1 }},
		{"every follower but the last", func(c *isr.Config, i int) bool { return i == len(c.Replicas)-1 && i > 0 }},
		{"only the first MIN_ISR replicas", func(c *isr.Config, i int) bool { return i >= c.MinISR }},
	} {
		words := reference.Edit{Rule: ruleStart, Does: one.who + " started in the ISR", Should: "Every replica should start in it.", Prior: possible}
		all = append(all, written{"Start", words, func(r *isr.Rules) {
			start := r.Start
			r.Start = func(c *isr.Config, s *isr.State) {
				start(c, s)
				for i := range s.Replicas {
					s.Replicas[i].InISR = s.Replicas[i].InISR && !one.out(c, i)
				}
			}
		}})
	}
	return all
}

// inputEdit models a program that swaps two numbers when it parses a command: the time and the last
// argument.
type inputEdit struct{ kind isr.Kind }

func (inputEdit) field() string { return "Steps" }

func (e inputEdit) apply(r *isr.Rules) {
	c := codeOf(r)
	c.swapped[e.kind] = true
	c.intercept(r)
}

func (e inputEdit) describe() reference.Edit {
	rule, command, last := ruleFetch, "a FETCH", "offset"
	if e.kind == isr.Append {
		rule, command, last = ruleAppend, "an APPEND", "number of records"
	}
	return reference.Edit{
		Rule: rule, Does: fmt.Sprintf("it swapped the time and the %s of %s", last, command),
		Should: "It should read the time first.", Prior: common,
	}
}

func inputEdits() []edit { return []edit{inputEdit{isr.Append}, inputEdit{isr.Fetch}} }
