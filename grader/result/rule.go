package result

import (
	"cmp"
	"slices"
)

// Rule reports whether a program keeps one rule of the exercise, judged from the state that the program itself printed.
type Rule struct {
	ID    string `json:"id"`
	State string `json:"state"` // RuleHeld, RuleBroken or RuleUntested
	Text  string `json:"text"`  // the rule, as a statement in lower case

	// The other fields are set for a broken rule.
	Stage          string          `json:"stage,omitempty"`     // the earliest stage in which the program was seen to break it
	Violation      string          `json:"violation,omitempty"` // what any program does that breaks it
	Observed       string          `json:"observed,omitempty"`  // what the program did at the wrong line of Counterexample
	Counterexample *Counterexample `json:"counterexample,omitempty"`
	// Example is a shorter form of Counterexample, without the replies that are needed only to check the rule. It is nil if no
	// reply can be left out.
	Example *Counterexample `json:"example,omitempty"`
	// Faults are the keys of the named mistakes and behaviors that break this rule on the same trace.
	Faults []string `json:"faults,omitempty"`
}

// The values of Rule.State.
const (
	RuleHeld     = "held"
	RuleBroken   = "broken"
	RuleUntested = "untested" // too few of the program's replies put the rule to the test
)

// Key returns the string by which other parts of a result refer to this rule when it is broken.
func (r Rule) Key() string { return "rule-" + r.ID }

// BrokenRules returns the broken rules in the order of their stages.
func (d Diagnosis) BrokenRules() []Rule {
	broken := slices.DeleteFunc(slices.Clone(d.Rules), func(rule Rule) bool { return rule.State != RuleBroken })
	slices.SortStableFunc(broken, func(a, b Rule) int { return cmp.Compare(a.Stage, b.Stage) })
	return broken
}
