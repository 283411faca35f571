package findings

import (
	"slices"
	"strings"

	"isrgrade/grader/result"
)

// FirstFindingOf returns the first finding of a result in the form that a later check can test. It is the zero value if that
// finding has no trace, or is only the next stage, which is no fault that could be gone.
func FirstFindingOf(r result.Result) result.FirstFinding {
	all := Of(r, false /* detailed */).Findings
	if len(all) == 0 || all[0].Example == nil || all[0].isNext {
		return result.FirstFinding{}
	}
	first := all[0]
	saved := result.FirstFinding{Heading: first.Heading(), Input: strings.Join(first.Example.Input, "\n") + "\n", Crashed: first.is(result.FaultCrash)}
	for _, rule := range r.BrokenRules() {
		// A later check can judge the rule only on the full trace, which has a reply after each command.
		if slices.Index(first.keys, rule.Key()) == 0 && rule.Counterexample != nil {
			saved.Input, saved.Rule = rule.Counterexample.Trace, rule.ID
		}
	}
	return saved
}

// IsGone reports whether the first finding of an earlier check is gone: its trace no longer shows it, and no other does.
func IsGone(last result.FirstFinding, r result.Result) bool {
	isSame := func(f Finding) bool { return f.Heading() == last.Heading || last.Rule != "" && f.Name == last.Rule }
	return r.LastFindingIsGone && !slices.ContainsFunc(Of(r, true /* detailed */).Findings, isSame)
}
