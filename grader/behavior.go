package grader

import (
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/reference"
)

// Behavior is one way in which a program differs from the lesson. With all its Behaviors and named
// mistakes applied, the reference prints exactly what the program printed in every run.
type Behavior struct {
	// Rule is one of start, append, fetch, caught-up, follower-leo, last-fetch, join, shrink,
	// high-watermark and writes.
	Rule   string `json:"rule"`
	Does   string `json:"does"`   // completes "The program behaves exactly as if"
	Should string `json:"should"` // a sentence
	// Causes are other faults with the same output, likeliest first. Each also completes "as if".
	Causes []Cause `json:"causes,omitempty"`
	// Hint suggests a reason that lies in the language rather than in the rules.
	Hint string `json:"hint,omitempty"`
}

// Cause is a fault that may be behind a Behavior.
type Cause struct {
	Rule string `json:"rule"`
	Does string `json:"does"`
}

const maxCauses = 3

const copyHint = "If you did write that code, check whether it changes a copy, such as a loop variable or a struct that was assigned by value."

// behaviors describes an account in the terms of the suite's dialect.
func (s *Suite) behaviors(account *diagnosis.Account) []Behavior {
	prose := func(text string) string { return text }
	if s.exercise.Dialect != nil {
		prose = s.exercise.Dialect.Prose
	}
	var all []Behavior
	for _, edits := range account.Changes {
		one := Behavior{Rule: edits[0].Rule, Does: prose(edits[0].Does), Should: prose(edits[0].Should)}
		for _, other := range edits[1:] {
			// The least plausible edits would only distract from a likelier one.
			if len(one.Causes) < maxCauses && (other.Prior > 1 || len(one.Causes) == 0 && (edits[0].Effect || edits[0].Prior == 1)) {
				one.Causes = append(one.Causes, Cause{other.Rule, prose(other.Does)})
			}
		}
		if slices.ContainsFunc(edits, func(e reference.Edit) bool { return e.MayBeCopy }) {
			one.Hint = copyHint
		}
		all = append(all, one)
	}
	return all
}
