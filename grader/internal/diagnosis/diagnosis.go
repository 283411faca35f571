package diagnosis

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// Diagnosis is what further runs revealed about a program. Its exported fields are those of [result.Result].
type Diagnosis struct {
	Mistakes          []result.Claim
	Rules             []result.Rule
	Behavior          []result.Behavior
	Findings          []result.Finding
	TooLarge          []string
	LastFindingIsGone bool
	NotBegun          []string
	PrintsTheSame     [][]string
	Likeness          []string
	Explained         *result.Explained
	FailsWhen         *result.Condition
	Remaining         *result.Residual
	Step              *result.Step
	Counterexample    *result.Counterexample
	Crash             *result.Crash
	Flaky             *result.Flaky
	EndedByClock      bool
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
	r.Mistakes = append([]result.Claim{}, d.Mistakes...)
	r.Rules = d.Rules
	r.Behavior = d.Behavior
	r.NotBegun = d.NotBegun
	r.PrintsTheSame = d.PrintsTheSame
	r.Likeness = d.Likeness
	r.Explained = d.Explained
	r.FailsWhen = d.FailsWhen
	r.Remaining = d.Remaining
	r.Step = d.Step
	r.Counterexample = d.Counterexample
	r.Flaky = d.Flaky
	r.EndedByClock = d.EndedByClock
	r.Findings = d.Findings
	r.TooLarge = d.TooLarge
	r.LastFindingIsGone = d.LastFindingIsGone
	r.Crash = d.Crash
	r.Hints = d.revise(r.Hints)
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
