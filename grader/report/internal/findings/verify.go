package findings

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
)

// verify is the one check between the findings and the formats. It makes each shown input the whole one that gave the
// shown output, and removes a trace that does not go wrong in the field that its heading is about.
func verify(all []Finding) []Finding {
	for i := range all {
		finding := &all[i]
		if finding.Trace != nil && !differsIn(finding.Trace.Counterexample, finding.fields) {
			finding.Trace = nil
		}
		if finding.Trace != nil {
			finding.Case = nil
		}
		if finding.Case != nil {
			finding.Case = new(WithWholeInput(*finding.Case))
		}
	}
	return all
}

// differsIn reports whether a counterexample's wrong line differs in one of the fields. Any line will do if no field
// is given, or if the lines cannot be compared field by field.
func differsIn(c result.Counterexample, fields []string) bool {
	expected, actual := wording.LineAt(c.Expected, c.Line), wording.LineAt(c.Actual, c.Line)
	if len(fields) == 0 {
		return true
	}
	differing := trial.DifferingFields(expected, actual)
	return expected != actual && (len(differing) == 0 || slices.ContainsFunc(fields, func(field string) bool { return slices.Contains(differing, field) }))
}

// WithWholeInput returns a failed case whose evidence has the whole input as its trace. A program may print a line
// because of a later command, so a part of the input need not give the same output.
func WithWholeInput(c result.CaseResult) result.CaseResult {
	if c.Evidence != nil {
		whole := *c.Evidence
		whole.Trace, whole.Rest = slices.Concat(whole.Trace, whole.Rest), nil
		c.Evidence = &whole
	}
	return c
}
