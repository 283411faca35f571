package diagnosis

import (
	"cmp"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// progress holds what the analyses have returned so far. Only the phases have access to it. Until [Diagnose]
// returns, its Counterexample is a failing trace that belongs to no named fault.
type progress struct {
	explanation
	risks             []result.Risk
	absentHeader      *result.Hint
	flaky             *result.Flaky
	size              sizeFault
	hints             *result.HintList
	hung              *trial.Run // the run whose hang was examined
	lastFindingIsGone bool
}

// diagnosis returns what has been found so far, with the fault of size among the other findings.
func (f *progress) diagnosis() Diagnosis {
	d := Diagnosis{
		Diagnosis: f.Diagnosis, Flaky: f.flaky, LastFindingIsGone: f.lastFindingIsGone,
		hints: f.hints, absentHeader: f.absentHeader, runRisks: f.risks,
	}
	d.Findings, d.TooLarge = slices.Concat(f.size.findings, f.Findings), f.size.failedCases
	if f.coverage == bySize {
		d.FailsWhen, d.Counterexample = f.size.condition, f.size.findings[0].Counterexample
	}
	return d
}

// firstExample returns the trace of the next stage, or else that of the first named fault, or else that of the
// residual. It returns nil if none of them has one.
func (f *progress) firstExample() (example *result.Counterexample) {
	if f.Step != nil {
		example = f.Step.Counterexample
	}
	for _, claim := range f.Mistakes {
		example = cmp.Or(example, claim.Counterexample)
	}
	for _, behavior := range f.Behavior {
		example = cmp.Or(example, behavior.Counterexample)
	}
	if f.Remaining != nil {
		example = cmp.Or(example, f.Remaining.Counterexample)
	}
	return example
}
