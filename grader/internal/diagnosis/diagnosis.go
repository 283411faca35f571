package diagnosis

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
)

// A Diagnosis is a scored result, to which the phases add what further runs reveal about the program. They never change
// its points. Its Counterexample is a failing trace that belongs to no named fault. A named fault is a mutation of the
// reference: a mistake of the catalogue, or an edit of a rule.
type Diagnosis struct {
	result.Result
	// Tolerance has the faults of output that the examples overlook. PassedWithTolerance names the cases that
	// pass without them. Neither is part of a result.
	Tolerance           trial.Tolerance
	PassedWithTolerance []string

	coverage     coverage
	named        mistakesearch.Hypothesis // all mutations that the search has found
	edits        mistakesearch.Hypothesis // for each element of Behavior, the edit that it describes
	wrongRuns    []trial.Run              // the wrong answers, up to the end of the search, that a student may see
	size         sizeFault
	absentHeader *result.Hint // the cause of most failures, if the program needs a header line that may be absent
}

// coverage says how much of a program's wrong output is explained, and by what.
type coverage int

const (
	incomplete      coverage = iota // some failures are unexplained, and any named mistake is only likely
	byMistakes                      // mistakes of the catalogue alone reproduce every run
	byEdits                         // small edits of the rules, perhaps together with mistakes, reproduce every run
	byOutputFaults                  // the program would pass without its faults of output
	bySize                          // the program fails only on inputs beyond some size
	byVaryingOutput                 // the program prints different outputs for the same input
)

// isExact reports whether the named faults reproduce every run.
func (c coverage) isExact() bool { return c == byMistakes || c == byEdits }

// endsSearch reports whether the failures have a cause other than a wrong rule, so that there is no fault to name.
func (c coverage) endsSearch() bool {
	return c == byOutputFaults || c == bySize || c == byVaryingOutput
}

// ExactFaults returns the named faults if they reproduce every run, and do not depend on a hidden case. Otherwise it
// returns nil.
func (d *Diagnosis) ExactFaults() mistakesearch.Hypothesis {
	if !d.coverage.isExact() || d.FailedHiddenCase() && !d.DiagnosedVisibleOnly {
		return nil
	}
	return d.named
}

// caseNamed returns the result of a case that was run.
func (d *Diagnosis) caseNamed(name string) *result.CaseResult {
	return &d.Cases[slices.IndexFunc(d.Cases, func(c result.CaseResult) bool { return c.Name == name })]
}
