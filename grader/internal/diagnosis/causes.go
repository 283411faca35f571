package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// withCauses returns the rules, each broken one with the shown mistakes and the edits that break it on its trace.
func (s *subject) withCauses(ctx context.Context, rules []result.Rule, e explanation) ([]result.Rule, error) {
	if !anyBroken(rules) || !s.begin(ctx, "causes of rules") {
		return rules, nil
	}
	rules = slices.Clone(rules)
	var keys []string
	var mutations mistakesearch.Hypothesis
	for _, claim := range lists.Filter(e.Mistakes, result.Claim.IsShown) {
		keys, mutations = append(keys, claim.ID), append(mutations, s.mutationOf(claim))
	}
	for i, edit := range e.edits {
		keys, mutations = append(keys, result.BehaviorKey(i)), append(mutations, edit)
	}
	for i, rule := range rules {
		if rule.State != result.RuleBroken {
			continue
		}
		c, err := s.CounterexampleCase(rule.Counterexample)
		if err != nil {
			return rules, err
		}
		for j, mutation := range mutations {
			if s.modelBreaks(mistakesearch.Hypothesis{mutation}, c, rule.ID) {
				rules[i].Faults = append(rules[i].Faults, keys[j])
			}
		}
		// If no single fault breaks the rule but all of them together do, list them all.
		if rules[i].Faults == nil && e.coverage.isExact() && s.modelBreaks(e.named, c, rule.ID) {
			rules[i].Faults = keys
		}
	}
	return rules, nil
}

// modelBreaks reports whether the reference with some mutations breaks a rule on a case.
func (s *subject) modelBreaks(model mistakesearch.Hypothesis, c trial.Case, rule string) bool {
	return s.BreaksRule(trial.Run{Case: c, Comparison: trial.Comparison{Lines: s.linesOf(model, c.Trace)}}, rule)
}

// linesOf returns what the reference with some mutations prints for a trace, in the dialect.
func (s *subject) linesOf(model mistakesearch.Hypothesis, trace *cases.Trace) []string {
	lines := slices.Clone(s.Engine().Lines(model, trace))
	for i := range lines {
		lines[i] = s.exercise.InDialect(lines[i])
	}
	return lines
}
