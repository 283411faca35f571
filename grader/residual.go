package grader

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/analysis/residual"
	"isrgrade/grader/internal/trial"
)

// Residual describes the failures that no named mistake explains; a result holds it in the field Remaining. It
// is derived from the first output line of each case that those mistakes do not reproduce.
type Residual struct {
	Cases int `json:"cases"` // the number of cases that have such a line
	// Field is the output field that is wrong most often, and Times is the number of cases in which it is
	// wrong.
	Field string `json:"field"`
	Times int    `json:"times"`
	// Direction is "too high", "too low", "too many" or "too few", if every line with a wrong Field agrees.
	Direction string `json:"direction,omitempty"`
	// Always names another field, if the first wrong value of Field equals that field's in every case. Reports
	// show neither Always nor After, because both often hold by chance.
	Always string `json:"always,omitempty"`
	// After is the kind of command before the first wrong line, if it is the same in every case. It is "nothing"
	// if that line answers the first command.
	After string `json:"after,omitempty"`
	// From is obsolete: it is set only in results of releases up to 1.1.0, and is no longer shown.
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
	sentences := []string{fmt.Sprintf("%s is wrong in %s", r.Field, where)}
	if r.Direction != "" {
		sentences[0] += ", " + always + r.Direction
	}
	return sentences
}

// describeResidual describes the failures that the named mistakes do not explain. It returns nil if there are none.
// If fields is not empty, the description is about one of those output fields.
func (s *Suite) describeResidual(named diagnosis.Hypothesis, runs []trial.Run, fields ...string) *Residual {
	var all []residual.Divergence
	for i := range runs {
		if divergence, found := s.divergence(named, &runs[i]); found {
			all = append(all, divergence)
		}
	}
	d := residual.Describe(all, fields)
	if d.Times == 0 {
		return nil
	}
	return &Residual{Cases: d.Cases, Field: d.Field, Times: d.Times, Direction: d.Direction, Always: d.Always, After: d.After}
}

// divergence returns the first line of a run that differs from what the named mistakes predict.
func (s *Suite) divergence(named diagnosis.Hypothesis, run *trial.Run) (residual.Divergence, bool) {
	return residual.FirstDivergence(run, s.engine().Lines(named, run.Trace))
}

// setResidualExample sets d.Remaining.Example and attaches evidence to that case. It picks the smallest
// visible case whose first wrong line is explained by no named mistake and is wrong in the field
// d.Remaining.Field.
func (s *Suite) setResidualExample(d *Diagnosis, named diagnosis.Hypothesis, runs []trial.Run) {
	if d.Remaining == nil {
		return
	}
	run := shortestRun(runs, func(r trial.Run) bool {
		if r.Hidden || r.Verdict != trial.WrongAnswer || r.FirstDiff == nil {
			return false
		}
		first, found := s.divergence(named, &r)
		return found && first.Line == r.FirstDiff.Line && slices.Contains(first.Fields, d.Remaining.Field)
	})
	if run == nil {
		return
	}
	d.Remaining.Example = run.Name
	d.residualEvidence = s.evidenceOf(run)
}

// maxResidualTraces limits the random traces that are run to isolate the residual.
const maxResidualTraces = 24

// isolateResidual looks for the smallest trace on which the program fails although none of the named
// mistakes is triggered. It then updates d.Remaining so that the description matches that trace.
func (s *Suite) isolateResidual(ctx context.Context, experimenter *experimenter, d *Diagnosis, named diagnosis.Hypothesis, runs []trial.Run) error {
	trace := d.Counterexample
	if len(named) > 0 {
		found, err := s.residualTrace(ctx, experimenter, named, runs)
		if err != nil {
			return err
		}
		d.Remaining.Counterexample, trace = found, found
	}
	if trace == nil || trace.Verdict != WrongAnswer {
		return nil
	}
	parsed, err := s.exercise.Parse("counterexample", []byte(trace.Trace))
	if err != nil {
		return fmt.Errorf("read a counterexample: %w", err)
	}
	return s.alignResidual(ctx, experimenter, d, named, parsed, runs)
}

// alignResidual rewrites d.Remaining if it describes a field that is not wrong on trace.
func (s *Suite) alignResidual(ctx context.Context, experimenter *experimenter, d *Diagnosis, named diagnosis.Hypothesis, trace *cases.Trace, runs []trial.Run) error {
	run, err := experimenter.runCached(ctx, trace)
	if err != nil {
		return err
	}
	first, found := s.divergence(named, &run)
	if !found || slices.Contains(first.Fields, d.Remaining.Field) {
		return nil
	}
	described := cmp.Or(s.describeResidual(named, runs, first.Fields...), s.describeResidual(named, []trial.Run{run}))
	described.Counterexample, d.Remaining = d.Remaining.Counterexample, described
	s.setResidualExample(d, named, runs)
	return nil
}

// residualTrace returns the smallest failing trace found that triggers no named mistake, or nil. If no case
// is such a trace, it tries random ones.
func (s *Suite) residualTrace(ctx context.Context, experimenter *experimenter, named diagnosis.Hypothesis, runs []trial.Run) (*Counterexample, error) {
	triggersNone := func(trace *cases.Trace) bool { return !s.engine().Shows(named, trace) }
	isResidual := func(r trial.Run) bool {
		return r.Verdict == trial.WrongAnswer && r.FirstDiff != nil && !r.Long && !r.Hidden && triggersNone(r.Trace)
	}
	failing := shortestRun(runs, isResidual)
	if failing == nil {
		randomRuns, err := s.runRandom(ctx, experimenter, triggersNone)
		if err != nil {
			return nil, err
		}
		failing = shortestRun(hints.WithoutRoundedRuns(randomRuns), isResidual)
	}
	if failing == nil {
		return nil, nil
	}
	return s.reduce(ctx, experimenter, failing, triggersNone, nil)
}

// runRandom runs the program on up to maxResidualTraces random traces that are allowed.
func (s *Suite) runRandom(ctx context.Context, experimenter *experimenter, allowed func(*cases.Trace) bool) ([]trial.Run, error) {
	var traces []*cases.Trace
	for _, trace := range s.engine().Random(0) { // the first batch of random traces
		if len(traces) < maxResidualTraces && allowed(trace) {
			traces = append(traces, trace)
		}
	}
	if len(traces) == 0 || experimenter.Spent() {
		return nil, nil
	}
	return experimenter.Try(ctx, trial.Visible, traces...)
}
