package diagnosis

import (
	"context"
	"slices"

	"isrgrade/grader/internal/analysis/residual"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
)

// findResidual describes the residual, which is the wrong replies that the shown mistakes do not explain, or returns nil.
func (s *subject) findResidual(ctx context.Context, d *Diagnosis, runs []trial.Run) *result.Residual {
	if d.coverage.isExact() || !s.canName() || !s.begin(ctx, "unexplained failures") {
		return nil
	}
	named := s.shownFaults(d)
	found := s.describeResidual(named, runs)
	if found != nil {
		found.Example = s.residualCase(named, runs, found.Field)
	}
	return found
}

// describeResidual describes the failures that the named mistakes do not explain. It returns nil if there are none.
// If fields is not empty, the description is about one of those output fields.
func (s *subject) describeResidual(
	named mistakesearch.Hypothesis, runs []trial.Run, fields ...string,
) *result.Residual {
	var all []residual.Divergence
	for i := range runs {
		if divergence, found := s.divergence(named, &runs[i]); found {
			all = append(all, divergence)
		}
	}
	return residual.Describe(all, fields)
}

// divergence returns the first line of a run that differs from what the named mistakes predict.
func (s *subject) divergence(named mistakesearch.Hypothesis, run *trial.Run) (residual.Divergence, bool) {
	return residual.FirstDivergence(run, s.Engine().Lines(named, run.Trace))
}

// residualCase returns the name of the smallest visible case whose first wrong line is wrong in the given field and is
// explained by no named mistake, or "".
func (s *subject) residualCase(named mistakesearch.Hypothesis, runs []trial.Run, field string) string {
	run := shortestRun(runs, func(r trial.Run) bool {
		if r.Hidden || r.Verdict != result.WrongAnswer || r.FirstDiff == nil {
			return false
		}
		first, found := s.divergence(named, &r)
		return found && first.Line == r.FirstDiff.Line && slices.Contains(first.Fields, field)
	})
	if run == nil {
		return ""
	}
	return run.Name
}
