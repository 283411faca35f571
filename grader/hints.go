package grader

import (
	"slices"

	"isrgrade/grader/internal/analysis/hints"
)

// setHints replaces the hints, and the fields that refer to them.
func (r *Result) setHints(found hints.Found) {
	r.Hints, r.IOError, r.QuotedError = found.Hints, (*IOError)(found.First), nil
	if found.Error != "" {
		r.QuotedError = &QuotedError{Message: found.Error, Hint: found.ErrorHint}
	}
}

// LeadWith makes a fault the result's IOError, and puts its hint before the others.
func (r *Result) LeadWith(fault IOError) {
	r.Hints, r.IOError = slices.Concat([]string{fault.Hint}, r.Hints), &fault
}
