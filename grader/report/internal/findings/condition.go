package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/result"
)

// withCondition reports the condition under which the program fails, such as "a broker id is large". The condition becomes
// the title of the finding for the unexplained failures, or else of a new finding. If the program crashes, the crash is the
// better lead, and the condition is added to it as a sentence.
func (b builder) withCondition(all []Finding) []Finding {
	c := b.FailsWhen
	// Beside a broken rule, the student could not tell which failures the condition leaves out.
	if c == nil || c.Besides && len(b.BrokenRules()) > 0 {
		return all
	}
	at := indexOf(all, result.FaultUnexplained)
	if crash := indexOf(all, result.FaultCrash); at < 0 && crash >= 0 {
		all[crash].Text = append(all[crash].Text, fmt.Sprintf("It failed %d of our %d traces in which %s, and none of %d others.", c.Failed, c.Of, c.Text, c.Others))
		all[crash].Text = append(all[crash].Text, causeHint(c)...)
		return all
	}
	if at < 0 {
		at, all = len(all), append(all, Finding{Example: b.trace(result.FaultUnexplained), keys: []string{result.FaultUnexplained}})
	}
	finding := &all[at]
	finding.Title = "your program goes wrong only when " + c.Text
	if b.detailed {
		finding.Text = append(finding.Text, fmt.Sprintf("It failed %d of %d such traces, and none of %d others.", c.Failed, c.Of, c.Others))
	}
	finding.Text = append(finding.Text, causeHint(c)...)
	// If the program has other faults too, the condition covers only some failures.
	if c.Besides {
		finding.Title, finding.short = "apart from its other faults, "+finding.Title, "what goes wrong when "+c.Text
		return all
	}
	return b.ledByCondition(all, at)
}

// causeHint returns the hint for a condition, or nil. The hint is the first usual cause in the program's language, if that
// is a question. A track words a cause as a question only where the condition points to it; the others are too uncertain.
func causeHint(c *result.Condition) []string {
	if len(c.Slips) == 0 || !strings.HasSuffix(c.Slips[0], "?") {
		return nil
	}
	return []string{"Hint: " + c.Slips[0]}
}

// ledByCondition moves a condition that covers every failure before the other findings, except for those that keep the
// program from being judged. The broken rules on one field of the reply become a list under the condition. A rule on
// another field stays a separate finding, because in the list it would read as a consequence of the first.
func (b builder) ledByCondition(all []Finding, at int) []Finding {
	condition, field := all[at], ""
	all = slices.Delete(all, at, at+1)
	for _, rule := range b.BrokenRules() {
		at, ruleField := indexOf(all, rule.Key()), cmp.Or(rule.Counterexample, &result.Counterexample{}).Field
		if at < 0 || b.detailed || len(condition.Items) > 0 && ruleField != field {
			continue
		}
		if len(condition.Items) == 0 && all[at].Example != nil {
			condition.Example, condition.keys = all[at].Example, slices.Insert(condition.keys, 0, rule.Key())
		}
		condition.Text, field = causeHint(b.FailsWhen), ruleField
		condition.Items, condition.keys = append(condition.Items, all[at].Heading()), append(condition.keys, all[at].keys...)
		all = slices.Delete(all, at, at+1)
	}
	first := 0
	for first < len(all) && (all[first].Alarm || all[first].is(result.FaultCrash) || b.IOError != nil && all[first].is(b.IOError.ID)) {
		first++
	}
	if condition.Example == nil && first < len(all) {
		condition.Example = all[first].Example
	}
	return slices.Insert(all, first, condition)
}
