package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference"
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

// markFollowsISR sets [result.Claim.FollowsISR]. An example has as few other faults as could be found, so if its ISR is
// wrong too, a field that is computed from the ISR has not been seen to be wrong on its own.
func (s *subject) markFollowsISR(d *Diagnosis) {
	isr := s.exercise.Word(reference.LabelISR)
	followers := []string{s.exercise.Word(reference.LabelHW), s.exercise.Word(reference.LabelWrites)}
	for i, claim := range d.Mistakes {
		example := claim.Counterexample
		if !slices.Contains(followers, claim.Fields) || claim.ByEffect || example == nil {
			continue
		}
		expected, actual := wording.LineAt(example.Expected, example.Line), wording.LineAt(example.Actual, example.Line)
		d.Mistakes[i].FollowsISR = slices.Contains(trial.DifferingFields(expected, actual), isr)
	}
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
