package grader

import (
	"context"
	"slices"

	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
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

// showDebugPrint finds a small trace for a program whose only fault is a debug print.
func (s *Suite) showDebugPrint(ctx context.Context, experimenter *experimenter, runs []trial.Run, result *Result) (err error) {
	result.Counterexample, err = s.reduceSmallest(ctx, experimenter, runs)
	return err
}
