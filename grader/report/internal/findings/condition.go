package findings

import (
	"fmt"
	"slices"

	"isrgrade/grader"
)

// withCondition lets the condition under which the program fails lead the finding for the failures that
// nothing explains. That may be the crash. If there is no such finding, it adds one.
func (b builder) withCondition(all []Finding) []Finding {
	c := b.FailsWhen
	if c == nil {
		return all
	}
	at := slices.IndexFunc(all, func(one Finding) bool { return one.Fault == grader.FaultUnexplained })
	if at < 0 {
		at = slices.IndexFunc(all, func(one Finding) bool { return one.Fault == grader.FaultCrash })
	}
	if at < 0 {
		at, all = len(all), append(all, Finding{Fault: grader.FaultUnexplained})
	}
	one := &all[at]
	one.Title, one.Short = "Your program goes wrong only when "+c.Text, "it goes wrong only when "+c.Text
	if c.Besides {
		one.Title, one.Short = "Apart from that, your program goes wrong only when "+c.Text, "what goes wrong when "+c.Text
	}
	counts := fmt.Sprintf("It failed %d of %d such traces, and none of %d others.", c.Failed, c.Of, c.Others)
	one.Text = slices.Concat([]string{counts}, c.Slips, one.Text)
	return all
}
