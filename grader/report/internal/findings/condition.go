package findings

import (
	"fmt"
	"slices"

	"isrgrade/grader"
)

// withCondition reports the condition under which the program fails, such as "a broker id is large". The
// condition becomes the title of the finding for the unexplained failures, or else of the crash, or else of a
// new finding.
func (b builder) withCondition(all []Finding) []Finding {
	c := b.FailsWhen
	if c == nil {
		return all
	}
	at := slices.IndexFunc(all, func(finding Finding) bool { return finding.Fault == grader.FaultUnexplained })
	if at < 0 {
		at = slices.IndexFunc(all, func(finding Finding) bool { return finding.Fault == grader.FaultCrash })
	}
	if at < 0 {
		at, all = len(all), append(all, Finding{Fault: grader.FaultUnexplained})
	}
	finding := &all[at]
	finding.Title, finding.ShortTitle = "Your program goes wrong only when "+c.Text, "it goes wrong only when "+c.Text
	if c.Besides { // the program has other faults too
		finding.Title, finding.ShortTitle = "Apart from its other faults, your program goes wrong only when "+c.Text, "what goes wrong when "+c.Text
	}
	counts := fmt.Sprintf("It failed %d of %d such traces, and none of %d others.", c.Failed, c.Of, c.Others)
	finding.Text = slices.Concat([]string{counts}, finding.Text)
	return all
}
