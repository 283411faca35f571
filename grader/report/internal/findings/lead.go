package findings

import (
	"slices"
	"strings"

	"isrgrade/grader/result"
)

// LeadOf returns the first finding of a result in the form that a later check can test. It is the zero value if that
// finding has no trace.
func LeadOf(r result.Result) result.Lead {
	all := Of(r, false /* detailed */).Findings
	if len(all) == 0 || all[0].Example == nil {
		return result.Lead{}
	}
	first := all[0]
	lead := result.Lead{Heading: first.Heading(), Input: strings.Join(first.Example.Input, "\n") + "\n", Crashed: first.is(result.FaultCrash) && !first.isNext}
	for _, rule := range r.BrokenRules() {
		if slices.Index(first.keys, rule.Key()) == 0 && rule.Counterexample != nil { // only this trace can be judged
			lead.Input, lead.Rule = rule.Counterexample.Trace, rule.ID
		}
	}
	return lead
}

// IsGone reports whether the first finding of an earlier check is gone: its trace no longer shows it, and no other does.
func IsGone(lead result.Lead, r result.Result) bool {
	isSame := func(f Finding) bool { return f.Heading() == lead.Heading || lead.Rule != "" && f.Name == lead.Rule }
	return r.LastLeadIsGone && !slices.ContainsFunc(Of(r, true /* detailed */).Findings, isSame)
}
