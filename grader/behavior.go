package grader

import (
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/reference"
)

// Behavior is one way in which a program departs from the correct rules and for which the catalogue has no
// name. It describes an edit: a small change to one of the reference's rules. With all of a result's Behaviors
// and named mistakes applied, the reference prints exactly what the program printed in every run.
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
	// NotBegun is the id of a stage whose absence gives the same output, or "". Result.NotBegun lists it too.
	NotBegun string `json:"not_begun,omitempty"`
	// Counterexample is a trace that shows this fault and, if there is such a trace, no other. It may be nil.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
}

// Cause is a fault that may be behind a Behavior. Its fields have the same meaning as in [Behavior].
type Cause struct {
	Rule string `json:"rule"`
	Does string `json:"does"`
}

const (
	maxCauses   = 3
	lowestPrior = 1 // the Prior of the least plausible edits
)

const copyHint = "If you did write that code, check that it runs at all, and whether it changes a copy, such as a loop variable or a struct that was assigned by value."

// withAccount returns the naming of an account: a few small edits of the rules that, together with the named mistakes,
// reproduce the program's output. If there is no account, it returns that of the verdict.
func (s *Suite) withAccount(verdict diagnosis.Verdict, account *diagnosis.Account) naming {
	if account == nil || len(account.Changes) == 0 {
		return naming{verdict: verdict}
	}
	named := naming{verdict: diagnosis.Verdict{Named: account.Set}, edits: account.Edits}
	for _, edits := range account.Changes {
		named.behavior = append(named.behavior, s.newBehavior(edits, account.NotBegun))
	}
	return named
}

// newBehavior describes a list of edits that all produce the same output, the likeliest first.
func (s *Suite) newBehavior(edits []reference.Edit, notBegun string) Behavior {
	best := edits[0]
	behavior := Behavior{Rule: best.Rule, Does: s.translate(best.Does), Should: s.translate(best.Should), NotBegun: notBegun}
	for _, other := range edits[1:] {
		// An implausible edit would distract from a likely cause, so list it only if there is none yet.
		// The best edit is no likely cause itself if it only describes an Effect, or is implausible too.
		lacksCause := len(behavior.Causes) == 0 && (best.Effect || best.Prior == lowestPrior)
		if len(behavior.Causes) < maxCauses && (other.Prior > lowestPrior || lacksCause) {
			behavior.Causes = append(behavior.Causes, Cause{other.Rule, s.translate(other.Does)})
		}
	}
	if slices.ContainsFunc(edits, func(e reference.Edit) bool { return e.MayBeCopy }) {
		behavior.Hint = copyHint
	}
	return behavior
}
