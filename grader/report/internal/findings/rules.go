package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// wrongRules returns the broken rules, each after the described faults that cause it, and then the other named and
// described faults. A mistake that is only likely is part of the rule that it breaks.
func (b builder) wrongRules() (all []Finding) {
	claims, _ := b.splitClaims()
	behaviors := b.behaviors()
	for _, rule := range b.BrokenRules() {
		finding := Finding{Title: strings.TrimSuffix(rule.Observed, "."), Name: rule.ID, Text: []string{"Rule: " + rule.Text + "."}, stage: rule.Stage}
		finding.keys = append([]string{rule.Key()}, rule.Faults...)
		if rule.Counterexample != nil {
			finding.Example = exampleOfTrace(rule.Counterexample, wording.NonEmpty(rule.Counterexample.Field)...)
		}
		for _, key := range rule.Faults {
			if at := slices.IndexFunc(behaviors, func(f Finding) bool { return f.is(key) }); at >= 0 {
				cause := behaviors[at]
				cause.keys, cause.stage, cause.Example = append(cause.keys, rule.Key()), rule.Stage, cmp.Or(cause.Example, finding.Example)
				all, behaviors = append(all, cause), slices.Delete(behaviors, at, at+1)
			} else if b.detailed {
				finding.Text = append(finding.Text, "On some traces it prints what the mistake "+key+" would; your code may have another cause.")
			}
		}
		all, claims = append(all, finding), slices.DeleteFunc(claims, func(c result.Claim) bool { return finding.is(c.ID) })
	}
	for _, claim := range claims {
		all = append(all, b.mistake(claim))
	}
	return append(all, behaviors...)
}

func (b builder) mistake(claim result.Claim) Finding {
	finding := Finding{Title: claim.Title, Name: claim.ID, Likely: !claim.Certain, keys: []string{claim.ID}, stage: claim.Stage}
	finding.Example = b.trace(claim.ID, wording.NonEmpty(strings.Split(claim.Fields, ",")...)...)
	if b.detailed {
		finding.Text = wording.NonEmpty(claim.Does, labeled("What is right: ", claim.LessonSays))
	}
	finding.Text = append(finding.Text, wording.NonEmpty(labeled("Hint: ", claim.Hint))...)
	return finding
}

func labeled(label, text string) string {
	if text == "" {
		return ""
	}
	return label + text
}

// behaviors returns the faults that are described, but have no name.
func (b builder) behaviors() (all []Finding) {
	for i, behavior := range b.Behavior {
		key := result.BehaviorKey(i)
		finding := Finding{Title: "your program behaves as if " + behavior.Does, short: "it behaves as if " + behavior.Does, keys: []string{key}}
		finding.Example, finding.Text = b.trace(key), []string{behavior.Should}
		if len(behavior.Causes) > 0 && (b.detailed || !slices.ContainsFunc(b.Locations, wording.IsConfirmed)) { // a confirmed line outweighs them
			finding.Text = append(finding.Text, wording.OtherCausesIntro)
			for _, cause := range behavior.Causes {
				finding.Items = append(finding.Items, cause.Does)
			}
		}
		all = append(all, finding)
	}
	return all
}

// withUnexplained adds a finding for the failures that the others do not explain, if there are any.
func (b builder) withUnexplained(others []Finding) []Finding {
	finding := Finding{Title: "the program prints a wrong line", Example: b.trace(result.FaultUnexplained), keys: []string{result.FaultUnexplained}}
	hasNamed := slices.ContainsFunc(others, func(f Finding) bool { return f.Name != "" }) || len(b.Behavior) > 0
	switch {
	case wording.FailsUnscored(b.Result):
		finding.Title, finding.short = "the program fails an unscored trace", "it fails an unscored trace"
		finding.Example, finding.Text = exampleOfTrace(b.Counterexample), []string{"It passes the scored cases, and keeps its points."}
		return append(others, finding)
	case b.Verdict == result.Accepted || b.Step != nil || b.Flaky != nil || len(b.BrokenRules()) > 0:
		return others
	case (!hasNamed || b.Remaining == nil) && slices.ContainsFunc(others, func(f Finding) bool { return f.Example != nil }):
		return others
	}
	if finding.Example == nil && !hasNamed {
		finding.Example = exampleOfTrace(b.Counterexample)
	}
	if finding.Example == nil {
		isExample := func(c result.CaseResult) bool {
			return !hasNamed || b.Remaining == nil || c.Name == b.Remaining.Example
		}
		finding.Example = ExampleOfCase(b.failedCase(isExample))
	}
	switch {
	case !hasNamed && b.hasIOError(): // it lacks only an example
		others[0].Example, others[0].keys = finding.Example, finding.keys
		return others
	case b.Remaining != nil && !strings.Contains(b.Remaining.Field, " "): // a phrase, such as "the kind of reply", is no field
		finding.Title = "the program prints a wrong " + b.Remaining.Field
	case finding.Example == nil && b.Remaining == nil:
		return others
	}
	if b.Remaining != nil && (b.detailed || finding.Example == nil) {
		finding.Text = []string{strings.Join(b.Remaining.Words(), "; ") + "."}
	}
	return append(others, finding)
}

// withCondition reports the condition under which the program fails, such as "a broker id is large". The condition
// becomes the title of the finding for the unexplained failures, or else of a new finding. Under a crash, which is a
// better lead, it is a sentence.
func (b builder) withCondition(all []Finding) []Finding {
	c := b.FailsWhen
	if c == nil || c.Besides && len(b.BrokenRules()) > 0 { // the student could not tell which failures it leaves aside
		return all
	}
	at := slices.IndexFunc(all, func(f Finding) bool { return f.is(result.FaultUnexplained) })
	if crash := slices.IndexFunc(all, func(f Finding) bool { return f.is(result.FaultCrash) }); at < 0 && crash >= 0 {
		all[crash].Text = append(all[crash].Text, fmt.Sprintf("It failed %d of our %d traces in which %s, and none of %d others.", c.Failed, c.Of, c.Text, c.Others))
		return all
	}
	if at < 0 {
		at, all = len(all), append(all, Finding{keys: []string{result.FaultUnexplained}})
	}
	finding := &all[at]
	finding.Title, finding.short = "your program goes wrong only when "+c.Text, "it goes wrong only when "+c.Text
	if c.Besides { // the program has other faults too
		finding.Title, finding.short = "apart from its other faults, "+finding.Title, "what goes wrong when "+c.Text
	}
	if b.detailed {
		finding.Text = append(finding.Text, fmt.Sprintf("It failed %d of %d such traces, and none of %d others.", c.Failed, c.Of, c.Others))
	}
	return all
}
