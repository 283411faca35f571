package wording

import (
	"fmt"
	"slices"

	"isrgrade/grader"
)

// OtherCauses introduces the faults that print the same as a behavior.
const OtherCauses = "Its output cannot tell this from other faults. It would be the same if"

// BehaviorText says a behavior in one line.
func BehaviorText(b grader.Behavior) string {
	return fmt.Sprintf("behaves as if %s (%s)", b.Does, b.Rule)
}

// BehaviorTitle begins the sentence that each behavior completes.
func BehaviorTitle(result grader.Result) string {
	if len(result.Mistakes) > 0 || len(result.NotBegun) > 0 {
		return "Apart from that, your program behaves exactly as if"
	}
	return "Your program behaves exactly as if"
}

func BehaviorRules(all []grader.Behavior) []string {
	var rules []string
	for _, b := range all {
		rules = append(rules, b.Rule)
	}
	return rules
}

// KnownNextStage returns the stage to work on, or "". The first stage that fails need not be the
// faulty one: a value that is stored wrongly may show only in a later rule.
func KnownNextStage(result grader.Result) string {
	unnamed := len(result.Behavior) > 0 || result.Remaining != nil
	if unnamed && !slices.Contains(result.NotBegun, result.NextStage) {
		return ""
	}
	return result.NextStage
}
