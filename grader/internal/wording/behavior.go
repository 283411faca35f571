package wording

import (
	"slices"

	"isrgrade/grader/result"
)

// OtherCausesIntro introduces a list of other faults that would produce the same output as a
// [result.Behavior]. A behavior is a fault that the diagnosis can describe, but that has no name in the
// catalogue of mistakes.
const OtherCausesIntro = "Its output cannot tell this from other faults. It would be the same if"

// BehaviorRules returns, for each behavior (a fault that the diagnosis can describe but not name), the name of the rule that
// the program gets wrong.
func BehaviorRules(all []result.Behavior) []string {
	var rules []string
	for _, b := range all {
		rules = append(rules, b.Rule)
	}
	return rules
}

// KnownNextStage returns the stage that the student should work on next, or "" if that is unknown. It is
// unknown for a fault without a name, because the first failing stage need not contain the fault: a
// value that one rule stores wrongly may affect the output only through a rule of a later stage.
func KnownNextStage(result result.Result) string {
	if result.Step != nil {
		return result.Step.Stage // Step is set for an unfinished program, and names the stage to write next
	}
	unnamed := len(result.Behavior) > 0 || result.Remaining != nil // Remaining describes unexplained failures
	if unnamed && !slices.Contains(result.NotBegun, result.NextStage) {
		return ""
	}
	return result.NextStage
}
