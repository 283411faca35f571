package findings

import (
	"fmt"
	"slices"

	"isrgrade/grader/result"
)

// withCondition reports the condition under which the program fails, such as "a broker id is large". The
// condition becomes the title of the finding for the unexplained failures, or else of a new finding. Under a crash, it
// is a sentence.
func (b builder) withCondition(all []Finding) []Finding {
	c := b.FailsWhen
	if c == nil || c.Besides && len(b.BrokenRules()) > 0 { // the student could not tell which failures it leaves aside
		return all
	}
	at := slices.IndexFunc(all, func(finding Finding) bool { return finding.Fault == result.FaultUnexplained })
	if at < 0 {
		at = slices.IndexFunc(all, func(finding Finding) bool { return finding.Fault == result.FaultCrash })
	}
	if at < 0 {
		at, all = len(all), append(all, Finding{Fault: result.FaultUnexplained})
	}
	finding := &all[at]
	title, short := "Your program goes wrong only when "+c.Text, "it goes wrong only when "+c.Text
	if c.Besides { // the program has other faults too
		title, short = "Apart from its other faults, your program goes wrong only when "+c.Text, "what goes wrong when "+c.Text
	}
	if finding.Fault != result.FaultCrash { // a crash is a better lead than the traces on which it was seen
		finding.Title, finding.ShortTitle = title, short
	}
	counts := fmt.Sprintf("It failed %d of %d such traces, and none of %d others.", c.Failed, c.Of, c.Others)
	if finding.Fault == result.FaultCrash {
		counts = fmt.Sprintf("It failed %d of our %d traces in which %s, and none of %d others.", c.Failed, c.Of, c.Text, c.Others)
	}
	finding.Text = slices.Concat([]string{counts}, finding.Text)
	return all
}
