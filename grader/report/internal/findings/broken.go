package findings

import (
	"fmt"
	"slices"

	"isrgrade/grader/result"
)

// brokenRules returns the findings on the broken rules, and those of named that stand under none. It teaches the first
// rule and lists the others, unless all details are asked for.
func (b builder) brokenRules(named []Finding) (rules, rest []Finding) {
	broken := b.BrokenRules()
	if len(broken) == 0 {
		return nil, named
	}
	list := Finding{Title: "It also breaks these rules"}
	for i, rule := range broken {
		isUnder := func(finding Finding) bool { return slices.Contains(rule.Faults, finding.Fault) }
		causes := slices.DeleteFunc(slices.Clone(named), func(finding Finding) bool { return !isUnder(finding) })
		named = slices.DeleteFunc(named, isUnder)
		if i == 0 || b.detailed {
			rules = append(rules, taughtRule(rule, causes))
			continue
		}
		item := rule.ID + ": " + rule.Text
		for _, cause := range causes {
			item += ". " + cause.asCause
		}
		list.Items, list.otherFaults = append(list.Items, item), append(list.otherFaults, rule.Faults...)
	}
	if len(list.Items) > 0 {
		rules = append(rules, list)
	}
	return rules, named
}

// taughtRule returns the finding of one broken rule, with the mistakes and behaviors that stand under it.
func taughtRule(rule result.Rule, causes []Finding) Finding {
	title := "the program breaks the rule that " + rule.Text
	finding := Finding{Fault: rule.Key(), otherFaults: rule.Faults, Name: rule.ID, Title: title, ShortTitle: rule.ID + " (" + title + ")", Text: []string{rule.Observed}}
	for _, cause := range causes {
		finding.Text, finding.Items = append(finding.Text, cause.asCause+"."), cause.Items
		finding.Text = append(finding.Text, cause.advice...)
	}
	if rule.Counterexample != nil {
		trace := *rule.Counterexample
		trace.Reasoning = nil // it follows a right program's state, and the rule was judged by this program's
		finding.Trace, finding.fields = &Trace{"A trace that shows it", trace}, []string{trace.Field}
	}
	return finding
}

// heldRulesNote counts the rules that are not broken, or returns "" if none were judged.
func (b builder) heldRulesNote() string {
	count := map[string]int{}
	for _, rule := range b.Rules {
		count[rule.State]++
	}
	if len(b.Rules) == 0 {
		return ""
	}
	text := fmt.Sprintf("%d of the %d rules held on our short traces", count[result.RuleHeld], len(b.Rules))
	if untested := count[result.RuleUntested]; untested > 0 {
		text += fmt.Sprintf("; %d could not be tested", untested)
	}
	return text + "."
}
