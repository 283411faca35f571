package report

import (
	"fmt"
	"slices"

	"isrgrade/grader"
)

// otherCauses introduces the faults that print the same as a behavior.
const otherCauses = "Its output cannot tell this from other faults. It would be the same if"

// behaviorRulePrefix begins the id of a behavior among findings.
const behaviorRulePrefix = "behavior/"

// behaviorText says a behavior in one line.
func behaviorText(b grader.Behavior) string {
	return fmt.Sprintf("behaves as if %s (%s)", b.Does, b.Rule)
}

// behaviorLines returns what follows behaviorText: what is right, and the other causes.
func behaviorLines(b grader.Behavior) string {
	lines := []string{b.Should}
	if len(b.Causes) > 0 {
		lines = append(lines, otherCauses)
	}
	for _, cause := range b.Causes {
		lines = append(lines, "- "+cause.Does)
	}
	return joinLines(append(lines, b.Hint)...)
}

// behaviorTitle begins the sentence that each behavior completes.
func behaviorTitle(result grader.Result) string {
	if len(result.Mistakes) > 0 || len(result.NotBegun) > 0 {
		return "Apart from that, your program behaves exactly as if"
	}
	return "Your program behaves exactly as if"
}

func behaviorRules(all []grader.Behavior) []string {
	var rules []string
	for _, b := range all {
		rules = append(rules, b.Rule)
	}
	return rules
}

func (t *text) behavior(result grader.Result) {
	for i, b := range result.Behavior {
		if i == 0 {
			t.title("%s", behaviorTitle(result))
		} else {
			t.title("and as if")
		}
		fmt.Fprint(t, t.wrapped(b.Does+".", "  "), t.wrapped(b.Should, "  "))
		if len(b.Causes) > 0 {
			fmt.Fprint(t, t.wrapped(otherCauses, "  "))
		}
		for _, cause := range b.Causes {
			fmt.Fprint(t, t.hanging("  - ", cause.Does))
		}
		if b.Hint != "" {
			fmt.Fprint(t, t.wrapped("Hint: "+b.Hint, "  "))
		}
	}
}

// knownNextStage returns the stage to work on, or "". The first stage that fails need not be the
// faulty one: a value that is stored wrongly may show only in a later rule.
func knownNextStage(result grader.Result) string {
	unnamed := len(result.Behavior) > 0 || result.Remaining != nil
	if unnamed && !slices.Contains(result.NotBegun, result.NextStage) {
		return ""
	}
	return result.NextStage
}
