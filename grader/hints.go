package grader

import (
	"slices"

	"isrgrade/grader/internal/analysis/hints"
)

// setHints replaces the result's hints about input and output, and the two fields that single one of them out:
// the error to fix first, and the hint that quotes the program's error message.
func (r *Result) setHints(found hints.Found) {
	r.Hints, r.IOError, r.QuotedError = found.Hints, (*IOError)(found.FixFirst), nil
	if found.ErrorMessage != "" {
		r.QuotedError = &QuotedError{Message: found.ErrorMessage, Hint: found.ErrorHint}
	}
}

// LeadWith makes a fault the result's IOError, and puts its hint before the others.
func (r *Result) LeadWith(fault IOError) {
	r.Hints, r.IOError = slices.Concat([]string{fault.Hint}, r.Hints), &fault
}
