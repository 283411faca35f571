package wording

import (
	"slices"

	"isrgrade/grader"
)

// OtherCauses introduces the faults that produce the same output as a behavior.
const OtherCauses = "Its output cannot tell this from other faults. It would be the same if"

// BehaviorTitle returns the start of the sentence that each behavior completes.
func BehaviorTitle(result grader.Result) string {
	if len(result.Mistakes) > 0 || len(result.NotBegun) > 0 {
		return "Apart from that, your program behaves exactly as if"
	}
	return "Your program behaves exactly as if"
}

// BehaviorRules returns the rule of each behavior.
func BehaviorRules(all []grader.Behavior) []string {
	var rules []string
	for _, b := range all {
		rules = append(rules, b.Rule)
	}
	return rules
}

// KnownNextStage returns the stage to work on, or "" if that is unknown. The first failing
// stage need not be the faulty one: a wrongly stored value may show only in a later rule.
func KnownNextStage(result grader.Result) string {
	unnamed := len(result.Behavior) > 0 || result.Remaining != nil
	if unnamed && !slices.Contains(result.NotBegun, result.NextStage) {
		return ""
	}
	return result.NextStage
}
