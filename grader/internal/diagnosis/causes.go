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

// addCauses gives each broken rule the shown mistakes and the edits that break it on its trace.
func (s *subject) addCauses(ctx context.Context, d *Diagnosis) error {
	if !anyBroken(d.Rules) || !s.begin(ctx, "causes of rules") {
		return nil
	}
	var keys []string
	var mutations mistakesearch.Hypothesis
	for _, claim := range lists.Filter(d.Mistakes, result.Claim.IsShown) {
		keys, mutations = append(keys, claim.ID), append(mutations, s.mutationOf(claim))
	}
	for i, edit := range d.edits {
		keys, mutations = append(keys, result.BehaviorKey(i)), append(mutations, edit)
	}
	for i, rule := range d.Rules {
		if rule.State != result.RuleBroken {
			continue
		}
		c, err := s.CounterexampleCase(rule.Counterexample)
		if err != nil {
			return err
		}
		for j, mutation := range mutations {
			if s.modelBreaks(mistakesearch.Hypothesis{mutation}, c, rule.ID) {
				d.Rules[i].Faults = append(d.Rules[i].Faults, keys[j])
			}
		}
		// If no single fault breaks the rule but all of them together do, list them all.
		if d.Rules[i].Faults == nil && d.coverage.isExact() && s.modelBreaks(d.named, c, rule.ID) {
			d.Rules[i].Faults = keys
		}
	}
	return nil
}

// modelBreaks reports whether the reference with some mutations breaks a rule on a case.
func (s *subject) modelBreaks(model mistakesearch.Hypothesis, c trial.Case, rule string) bool {
	return s.BreaksRule(trial.Run{Case: c, Lines: s.linesOf(model, c.Trace)}, rule)
}

// linesOf returns what the reference with some mutations prints for a trace, in the dialect.
func (s *subject) linesOf(model mistakesearch.Hypothesis, trace *cases.Trace) []string {
	lines := slices.Clone(s.Engine().Lines(model, trace))
	for i := range lines {
		lines[i] = s.exercise.InDialect(lines[i])
	}
	return lines
}
