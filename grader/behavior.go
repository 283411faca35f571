package grader

import (
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/reference"
)

// Behavior is one way in which a program departs from the correct rules and for which the catalogue has no
// name. If all of a result's Behaviors and named mistakes are applied to the reference, it prints exactly
// what the program printed in every run.
type Behavior struct {
	// Rule is one of start, append, fetch, caught-up, follower-leo, last-fetch, join, shrink,
	// high-watermark and writes.
	Rule   string `json:"rule"`
	Does   string `json:"does"`   // completes "The program behaves exactly as if"
	Should string `json:"should"` // a sentence that states the correct rule
	// Causes lists other faults that would produce the same output, the likeliest first.
	Causes []Cause `json:"causes,omitempty"`
	// Hint suggests a reason that lies in the language rather than in the rules.
	Hint string `json:"hint,omitempty"`
	// NotBegun is set if a program that has not begun this stage prints the same. Result.NotBegun lists it too.
	NotBegun string `json:"not_begun,omitempty"`
	// Counterexample is a trace that shows this fault and, if there is such a trace, no other. It may be nil.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
}

// Cause is a fault that may be behind a Behavior. Its fields have the same meaning as in [Behavior].
type Cause struct {
	Rule string `json:"rule"`
	Does string `json:"does"`
}

const maxCauses = 3

const copyHint = "If you did write that code, check that it runs at all, and whether it changes a copy, such as a loop variable or a struct that was assigned by value."

// withAccount records an account in the result, and returns its verdict and the edit behind each Behavior. If
// there is no account, it returns the given verdict.
func (s *Suite) withAccount(account *diagnosis.Account, found diagnosis.Verdict, result *Result) (diagnosis.Verdict, diagnosis.Hypothesis) {
	if account == nil || len(account.Changes) == 0 {
		return found, nil
	}
	result.Behavior = s.behaviors(account)
	return diagnosis.Verdict{Named: account.Set}, account.Edits
}

// behaviors converts an account, which lists the small edits to the rules that reproduce the program's
// output, to Behaviors. It words them in the suite's dialect (its input and output format).
func (s *Suite) behaviors(account *diagnosis.Account) []Behavior {
	var all []Behavior
	for _, edits := range account.Changes {
		one := Behavior{Rule: edits[0].Rule, Does: s.prose(edits[0].Does), Should: s.prose(edits[0].Should), NotBegun: account.NotBegun}
		for _, other := range edits[1:] {
			// A Prior of 1 marks the least plausible edits. They would distract from a likelier cause, so
			// list such an edit only if there is nothing likelier to show.
			if len(one.Causes) < maxCauses && (other.Prior > 1 || len(one.Causes) == 0 && (edits[0].Effect || edits[0].Prior == 1)) {
				one.Causes = append(one.Causes, Cause{other.Rule, s.prose(other.Does)})
			}
		}
		if slices.ContainsFunc(edits, func(e reference.Edit) bool { return e.MayBeCopy }) {
			one.Hint = copyHint
		}
		all = append(all, one)
	}
	return all
}
