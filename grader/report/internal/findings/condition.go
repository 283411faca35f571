package findings

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/grader/result"
)

// withCondition reports the condition under which the program fails, such as "a broker id is large". The condition
// becomes the title of the finding for the unexplained failures, or else of a new finding. Under a crash, which is a
// better lead, it is a sentence.
func (b builder) withCondition(all []Finding) []Finding {
	c := b.FailsWhen
	if c == nil || c.Besides && len(b.BrokenRules()) > 0 { // the student could not tell which failures it leaves aside
		return all
	}
	at := indexOf(all, result.FaultUnexplained)
	if crash := indexOf(all, result.FaultCrash); at < 0 && crash >= 0 {
		all[crash].Text = append(all[crash].Text, fmt.Sprintf("It failed %d of our %d traces in which %s, and none of %d others.", c.Failed, c.Of, c.Text, c.Others))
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
	if c.Besides { // the program has other faults too
		finding.Title, finding.short = "apart from its other faults, "+finding.Title, "what goes wrong when "+c.Text
		return all
	}
	return b.ledByCondition(all, at)
}

// ledByCondition moves a condition that covers every failure before the other findings, except for those that keep the
// program from being judged. It takes in the broken rules on one field of the reply. A rule on another field is judged
// on its own, so it stays a finding: in the list it would read as a consequence of the first.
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
		condition.Text, field = nil, ruleField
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
