package explain

import (
	"slices"
	"strings"

	"isrgrade/grader/internal/analysis/hints"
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

	hints            *hints.Found // if not nil, these replace the hints in the scored result
	absentHeader     *result.IOError
	runRisks         []result.Risk    // if not nil, these replace the RunRisks of the scored result
	residualEvidence *result.Evidence // the evidence to attach to the case that Remaining.Example names
	hungCase         string
	hungEvidence     *result.Evidence // replaces the evidence of hungCase
}

// AddTo returns a copy of r, a result that is already scored, with the findings of the diagnosis filled in.
func (d Diagnosis) AddTo(r result.Result) result.Result {
	r.Mistakes, r.Rules, r.Behavior, r.NotBegun = append([]result.Claim{}, d.Mistakes...), d.Rules, d.Behavior, d.NotBegun
	r.PrintsTheSame, r.Likeness, r.Explained, r.FailsWhen = d.PrintsTheSame, d.Likeness, d.Explained, d.FailsWhen
	r.Remaining, r.Step, r.Counterexample, r.Flaky, r.EndedByClock = d.Remaining, d.Step, d.Counterexample, d.Flaky, d.EndedByClock
	r.Findings, r.TooLarge, r.LastFindingIsGone = d.Findings, d.TooLarge, d.LastFindingIsGone
	r.Crash = d.Crash
	if d.Error != "" {
		r.Error = d.Error
	}
	if d.hints != nil {
		SetHints(&r, *d.hints)
	}
	dropSymptoms(&r)
	if d.absentHeader != nil {
		r.LeadWith(*d.absentHeader)
	}
	if d.runRisks != nil {
		r.RunRisks = d.runRisks
	}
	r.Cases = slices.Clone(r.Cases)
	for i, c := range r.Cases {
		if d.hungEvidence != nil && c.Name == d.hungCase {
			r.Cases[i].Evidence = d.hungEvidence
		}
		if d.Remaining != nil && c.Name == d.Remaining.Example && c.Evidence == nil {
			r.Cases[i].Evidence = d.residualEvidence
		}
	}
	return r
}

// dropSymptoms removes the hints about the cases in r.TooLarge. The program fails those cases because of their size, which has
// its own finding, so a hint about them would describe only a symptom.
func dropSymptoms(r *result.Result) {
	isSymptom := func(hint string) bool {
		name, _, _ := strings.Cut(hint, ": ")
		return slices.Contains(r.TooLarge, name)
	}
	r.Hints = slices.DeleteFunc(slices.Clone(r.Hints), isSymptom)
	if r.IOError != nil && isSymptom(r.IOError.Hint) {
		r.IOError = nil
	}
	if r.QuotedError != nil && isSymptom(r.QuotedError.Hint) {
		r.QuotedError = nil
	}
}

// SetHints replaces the result's hints about input and output, and the two fields that single one of them out:
// the error to fix first, and the hint that quotes the program's error message.
func SetHints(r *result.Result, found hints.Found) {
	r.Hints, r.IOError, r.QuotedError = found.Hints, (*result.IOError)(found.FixFirst), nil
	if found.ErrorMessage != "" {
		r.QuotedError = &result.QuotedError{Message: found.ErrorMessage, Hint: found.ErrorHint}
	}
}
