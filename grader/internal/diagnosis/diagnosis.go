package diagnosis

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// Diagnosis is what further runs revealed about a program: that group of a [result.Result], and the few changes to the
// rest of it.
type Diagnosis struct {
	result.Diagnosis  // without the Hints, which [Diagnosis.AddTo] revises
	LastFindingIsGone bool
	Flaky             *result.Flaky
	Error             string // an error that ended the diagnosis; the score is valid all the same
	// Tolerance has the faults of output that the examples overlook. PassedWithTolerance names the cases that
	// pass without them. Neither is part of a result.
	Tolerance           trial.Tolerance
	PassedWithTolerance []string

	hints        *result.HintList // if not nil, these replace the hints in the scored result
	absentHeader *result.Hint
	runRisks     []result.Risk               // if not nil, these replace the RunRisks of the scored result
	evidence     map[string]*result.Evidence // by name, for the cases that Remaining and Crash refer to
	hungCase     string
	hungEvidence *result.Evidence // replaces the evidence of hungCase
}

// AddTo returns a copy of r, a result that is already scored, with the findings of the diagnosis filled in.
func (d Diagnosis) AddTo(r result.Result) result.Result {
	hints := d.revise(r.Hints)
	r.Diagnosis = d.Diagnosis
	r.Hints = hints
	r.Flaky = d.Flaky
	r.LastFindingIsGone = d.LastFindingIsGone
	if d.Error != "" {
		r.Error = d.Error
	}
	if d.runRisks != nil {
		r.RunRisks = d.runRisks
	}
	r.Cases = slices.Clone(r.Cases)
	for i, c := range r.Cases {
		if d.hungEvidence != nil && c.Name == d.hungCase {
			r.Cases[i].Evidence = d.hungEvidence
		}
		if r.Cases[i].Evidence == nil {
			r.Cases[i].Evidence = d.evidence[c.Name]
		}
	}
	return r
}

// revise returns the hints of a scored result as they stand after the diagnosis.
func (d Diagnosis) revise(all result.HintList) result.HintList {
	if d.hints != nil {
		all = *d.hints
	}
	all = slices.Clone(all)
	// The size of a case has its own finding, so a hint about a case that is too large would describe only a symptom.
	all = slices.DeleteFunc(all, func(hint result.Hint) bool { return slices.Contains(d.TooLarge, hint.Case) })
	if d.absentHeader != nil {
		all = all.WithCause(0, *d.absentHeader)
	}
	return all
}
