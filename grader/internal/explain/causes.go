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
	doc:  "places each mistake that the program shows, and each edit, under the rule that it breaks",
	when: (*pass).breaksRules,
	run: func(_ context.Context, p *pass) error {
		for _, claim := range trial.Filter(p.Mistakes, result.Claim.IsShown) {
			p.placeUnderRule(p.Rules, claim.ID, p.mutationOf(claim))
		}
		for i, edit := range p.edits {
			p.placeUnderRule(p.Rules, result.BehaviorKey(i), edit)
		}
		return nil
	},
}

// placeUnderRule adds a fault to the first broken rule that its mutation would break too.
func (p *pass) placeUnderRule(rules []result.Rule, key string, mutation diagnosis.Mutation) {
	var runs []trial.Run
	for _, c := range p.RuleCases() {
		lines := slices.Clone(p.Engine().Lines(diagnosis.Hypothesis{mutation}, c.Trace))
		for i := range lines {
			lines[i] = p.exercise.InDialect(lines[i])
		}
		runs = append(runs, trial.Run{Case: c, Comparison: trial.Comparison{Lines: lines}})
	}
	for _, broken := range (result.Result{Rules: p.JudgeRules(runs)}).BrokenRules() {
		if at := slices.IndexFunc(rules, func(rule result.Rule) bool { return rule.ID == broken.ID && rule.State == result.RuleBroken }); at >= 0 {
			rules[at].Faults = append(rules[at].Faults, key)
			return
		}
	}
}
