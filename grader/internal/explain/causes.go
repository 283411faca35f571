package explain

import (
	"context"
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

var causesOfRules = &analysis{
	name: "causes of rules",
	doc:  "finds the shown mistakes and the edits that break each rule on the trace on which the program breaks it",
	when: (*pass).breaksRules,
	run: func(_ context.Context, p *pass) error {
		var keys []string
		var mutations diagnosis.Hypothesis
		for _, claim := range trial.Filter(p.Mistakes, result.Claim.IsShown) {
			keys, mutations = append(keys, claim.ID), append(mutations, p.mutationOf(claim))
		}
		for i, edit := range p.edits {
			keys, mutations = append(keys, result.BehaviorKey(i)), append(mutations, edit)
		}
		for i, rule := range p.Rules {
			if rule.State != result.RuleBroken {
				continue
			}
			c, err := p.CounterexampleCase(rule.Counterexample)
			if err != nil {
				return err
			}
			for j, mutation := range mutations {
				if p.modelBreaks(diagnosis.Hypothesis{mutation}, c, rule.ID) {
					p.Rules[i].Faults = append(p.Rules[i].Faults, keys[j])
				}
			}
			// If no single fault breaks the rule but all of them together do, list them all.
			if p.Rules[i].Faults == nil && p.exact && p.modelBreaks(p.named, c, rule.ID) {
				p.Rules[i].Faults = keys
			}
		}
		return nil
	},
}

// modelBreaks reports whether the reference with some mutations breaks a rule on a case.
func (p *pass) modelBreaks(model diagnosis.Hypothesis, c trial.Case, rule string) bool {
	lines := slices.Clone(p.Engine().Lines(model, c.Trace))
	for i := range lines {
		lines[i] = p.exercise.InDialect(lines[i])
	}
	return p.BreaksRule(trial.Run{Case: c, Comparison: trial.Comparison{Lines: lines}}, rule)
}
