package explain

import (
	"context"
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/residual"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

var unexplainedFailures = &analysis{
	name: "unexplained failures",
	doc:  "describes the residual: the wrong replies that the named mistakes do not explain",
	when: func(p *pass) bool { return p.canName() && !p.exact },
	run: func(_ context.Context, p *pass) error {
		p.Remaining = p.describeResidual(p.shownFaults(), p.withinSize(p.runs))
		p.setResidualExample(p.shownFaults(), p.withinSize(p.runs))
		return nil
	},
}

// describeResidual describes the failures that the named mistakes do not explain. It returns nil if there are none.
// If fields is not empty, the description is about one of those output fields.
func (p *pass) describeResidual(named diagnosis.Hypothesis, runs []trial.Run, fields ...string) *result.Residual {
	var all []residual.Divergence
	for i := range runs {
		if divergence, found := p.divergence(named, &runs[i]); found {
			all = append(all, divergence)
		}
	}
	d := residual.Describe(all, fields)
	if d.Times == 0 {
		return nil
	}
	return &result.Residual{Cases: d.Cases, Field: d.Field, Times: d.Times, Direction: d.Direction, Always: d.Always, After: d.After}
}

// divergence returns the first line of a run that differs from what the named mistakes predict.
func (p *pass) divergence(named diagnosis.Hypothesis, run *trial.Run) (residual.Divergence, bool) {
	return residual.FirstDivergence(run, p.Engine().Lines(named, run.Trace))
}

// setResidualExample sets p.Remaining.Example and attaches evidence to that case. It picks the smallest
// visible case whose first wrong line is explained by no named mistake and is wrong in the field
// p.Remaining.Field.
func (p *pass) setResidualExample(named diagnosis.Hypothesis, runs []trial.Run) {
	if p.Remaining == nil {
		return
	}
	run := shortestRun(runs, func(r trial.Run) bool {
		if r.Hidden || r.Verdict != result.WrongAnswer || r.FirstDiff == nil {
			return false
		}
		first, found := p.divergence(named, &r)
		return found && first.Line == r.FirstDiff.Line && slices.Contains(first.Fields, p.Remaining.Field)
	})
	if run == nil {
		return
	}
	p.Remaining.Example = run.Name
	p.residualEvidence = p.EvidenceOf(run)
}
