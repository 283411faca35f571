package grader

import (
	"cmp"
	"slices"

	"isrgrade/grader/internal/trial"
)

// VisibleCases returns every trace that may be revealed to the student, shortest first. Besides the visible
// cases, these are the extra traces that are worth no points: those that help to diagnose a failing program
// (the probes), and the long ones that are run on a passing program. A correct program passes them all.
func (s *Suite) VisibleCases() ([]trial.Case, error) {
	unscored, err := unscoredCases(s.exercise, false /* reorder */) // reordered ids would fail a strict comparison
	if err != nil {
		return nil, err
	}
	// A probe is fair if it depends on nothing that the exercise leaves unspecified.
	probes := filter(s.probes, func(c trial.Case) bool { return s.exercise.Open.Fair(c.Trace) })
	all := slices.Concat(s.cases, probes, unscored)
	slices.SortStableFunc(all, func(a, b trial.Case) int { return cmp.Compare(len(a.Input), len(b.Input)) })
	return slices.DeleteFunc(all, func(c trial.Case) bool { return c.Hidden }), nil
}

// CounterexampleCase converts a counterexample to a case.
func (s *Suite) CounterexampleCase(example *Counterexample) (trial.Case, error) {
	trace, err := s.exercise.Parse("counterexample", []byte(example.Trace))
	if err != nil {
		return trial.Case{}, err
	}
	return newExperimentCase(trace, trial.Visible), nil
}
