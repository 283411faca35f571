package grader

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/residual"
	"isrgrade/grader/internal/trial"
)

// Residual describes the residual, that is, the failures that no named mistake explains. It is derived
// from the first output line of each case that those mistakes do not reproduce.
type Residual struct {
	Cases int `json:"cases"` // the number of cases that have such a line
	// Field is the output field that is wrong most often, and Times is the number of cases in which it is
	// wrong.
	Field string `json:"field"`
	Times int    `json:"times"`
	// Direction is "too high", "too low", "too many" or "too few", if every line with a wrong Field agrees.
	Direction string `json:"direction,omitempty"`
	// Deprecated: Always is set only in results of earlier releases. See [Result.FailsWhen].
	Always string `json:"always,omitempty"`
	// Deprecated: After is set only in results of earlier releases. See [Result.FailsWhen].
	After string `json:"after,omitempty"`
	// From is set only in results of releases up to 1.1.0, and is no longer shown.
	From string `json:"from,omitempty"`
	// Example names a case whose first wrong line no named mistake explains, or is "".
	Example string `json:"example,omitempty"`
	// Counterexample is the smallest failing trace found that triggers no named mistake. If no mistake
	// is named, it is nil and Result.Counterexample serves instead.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
}

// Words describes the residual in sentences.
func (r *Residual) Words() []string {
	where := fmt.Sprintf("%d of the %d unexplained cases", r.Times, r.Cases)
	switch {
	case r.Cases == 1:
		where = cmp.Or(r.Example, "one unexplained case")
	case r.Times == r.Cases:
		where = fmt.Sprintf("all %d unexplained cases", r.Cases)
	}
	always := "always "
	if r.Times == 1 {
		always = ""
	}
	said := []string{fmt.Sprintf("%s is wrong in %s", r.Field, where)}
	if r.Direction != "" {
		said[0] += ", " + always + r.Direction
	}
	return said
}

// remaining describes the failures that the mistakes in set do not explain. It returns nil if there are none.
// If fields is not empty, the description is about one of those output fields.
func (s *Suite) remaining(set diagnosis.Hypothesis, runs []trial.Run, fields ...string) *Residual {
	var all []residual.Divergence
	for i := range runs {
		if one, found := s.divergence(set, &runs[i]); found {
			all = append(all, one)
		}
	}
	d := residual.Describe(all, fields)
	if d.Times == 0 {
		return nil
	}
	return &Residual{Cases: d.Cases, Field: d.Field, Times: d.Times, Direction: d.Direction}
}

func (s *Suite) divergence(set diagnosis.Hypothesis, run *trial.Run) (residual.Divergence, bool) {
	return residual.FirstDivergence(run, s.engine().Lines(set, run.Trace))
}

// keepExample sets result.Remaining.Example and attaches evidence to that case. It picks the smallest
// visible case whose first wrong line is explained by no named mistake and is wrong in the field
// result.Remaining.Field.
func (s *Suite) keepExample(result *Result, named diagnosis.Hypothesis, runs []trial.Run) {
	if result.Remaining == nil {
		return
	}
	best := -1
	for i := range runs {
		run := &runs[i]
		if run.Hidden || run.Verdict != trial.WrongAnswer || run.First == nil || best >= 0 && len(run.Input) >= len(runs[best].Input) {
			continue
		}
		if first, found := s.divergence(named, run); found && first.Line == run.First.Line && slices.Contains(first.Fields, result.Remaining.Field) {
			best = i
		}
	}
	if best < 0 {
		return
	}
	result.Remaining.Example = runs[best].Name
	shown := &result.Cases[slices.IndexFunc(result.Cases, func(one CaseResult) bool { return one.Name == runs[best].Name })]
	if shown.Evidence == nil {
		shown.Evidence = s.evidenceOf(&runs[best])
	}
}
