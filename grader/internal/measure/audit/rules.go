package main

import (
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/grader/result"
)

// checkRules tests that the program prints what the trace of each broken rule shows, and so breaks it, and that it
// breaks none of the rules that are said to hold.
func (a *claimAudit) checkRules() error {
	for _, rule := range a.result.BrokenRules() {
		example := rule.Counterexample
		trace, err := a.exercise.Parse(rule.ID, []byte(example.Trace))
		if err != nil {
			return err
		}
		lines, _ := a.process.lines(trace) // it may crash after the wrong reply
		breaks := func(step gen.Step) bool {
			return step.Rule == rule.ID && step.Broken == rule.Observed && lines[step.Line] == example.Actual[example.Line-1]
		}
		a.record(claimRule, slices.ContainsFunc(a.exercise.Judge.Steps(trace, lines), breaks))
	}
	if a.result.Rules != nil {
		a.record(claimHeld, a.keepsRules(a.process, ""))
	}
	return nil
}

// keepsRules reports whether a program breaks neither the rules that held in the report, nor the one with the given key.
func (a *claimAudit) keepsRules(p process, key string) bool {
	var steps []gen.Step
	for _, trace := range a.exercise.Judge.Traces(&a.exercise.Track) {
		lines, _ := p.lines(trace) // the replies before a crash count
		steps = append(steps, where(a.exercise.Judge.Steps(trace, lines), func(step gen.Step) bool { return step.Broken != "" })...)
	}
	hasStep := func(id string) bool {
		return slices.ContainsFunc(steps, func(step gen.Step) bool { return step.Rule == id })
	}
	return !slices.ContainsFunc(a.result.Rules, func(rule result.Rule) bool {
		breaks := func(step gen.Step) bool { return step.Rule == rule.ID && !slices.ContainsFunc(step.Needs, hasStep) }
		return (rule.State == result.RuleHeld || rule.Key() == key) && slices.ContainsFunc(steps, breaks)
	})
}
