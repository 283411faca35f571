package diagnosis

import (
	"cmp"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// findings holds what the analyses have returned so far. Only the phases have access to it.
type findings struct {
	explanation
	risks             []result.Risk
	absentHeader      *result.Hint
	flaky             *result.Flaky
	size              sizeFault
	hints             *result.HintList
	general           []result.Finding // the faults, other than that of size, that have no field of their own in a result
	rules             []result.Rule
	step              *result.Step
	residual          *result.Residual
	counterexample    *result.Counterexample // a failing trace that belongs to no named fault
	crash             *result.Crash
	hung              *trial.Run // the run whose hang was examined
	condition         *result.Condition
	lastFindingIsGone bool
}

func (f *findings) diagnosis() Diagnosis {
	d := Diagnosis{
		Mistakes: f.claims, Behavior: f.behaviors, NotBegun: f.notBegun, PrintsTheSame: f.printsTheSame,
		Likeness: f.likeness, Explained: f.reproduced,
		Findings: slices.Concat(f.size.findings, f.general), TooLarge: f.size.failedCases,
		Rules: f.rules, Step: f.step, Remaining: f.residual, Counterexample: f.counterexample, FailsWhen: f.condition,
		Flaky: f.flaky, Crash: f.crash, LastFindingIsGone: f.lastFindingIsGone,
		hints: f.hints, absentHeader: f.absentHeader, runRisks: f.risks,
	}
	if f.coverage == bySize {
		d.FailsWhen, d.Counterexample = f.size.condition, f.size.findings[0].Counterexample
	}
	return d
}

// firstExample returns the trace of the next stage, or else that of the first named fault, or else that of the residual.
// It returns nil if none of them has one.
func (f *findings) firstExample() (example *result.Counterexample) {
	if f.step != nil {
		example = f.step.Counterexample
	}
	for _, claim := range f.claims {
		example = cmp.Or(example, claim.Counterexample)
	}
	for _, behavior := range f.behaviors {
		example = cmp.Or(example, behavior.Counterexample)
	}
	if f.residual != nil {
		example = cmp.Or(example, f.residual.Counterexample)
	}
	return example
}

// symptomExample returns the example of the failures that have no name, description or broken rule, or nil.
func (f *findings) symptomExample() *result.Counterexample {
	switch {
	case f.step != nil || f.condition != nil || f.absentHeader != nil || f.coverage.endsSearch() || anyBroken(f.rules):
		return nil
	case f.residual != nil && f.residual.Counterexample != nil:
		return f.residual.Counterexample
	default:
		return f.counterexample
	}
}
