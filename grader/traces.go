package grader

import (
	"context"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// ShortestTrace returns a trace that exposes the mistake, or nil if there is none in the exercise's small models. It is proved
// shortest within those models only; see [diagnosis.ShortestTrace].
func ShortestTrace(ctx context.Context, exercise *gen.Exercise, mutation reference.Mutation) (*cases.Trace, error) {
	return diagnosis.ShortestTrace(ctx, exercise, mutation)
}

// VisibleCases returns every trace that may be revealed to the student, shortest first.
func (s *Suite) VisibleCases() ([]trial.Case, error) { return s.analyzed.VisibleCases(s.cases) }

// CounterexampleCase converts a counterexample to a case.
func (s *Suite) CounterexampleCase(c *result.Counterexample) (trial.Case, error) {
	return s.analyzed.CounterexampleCase(c)
}

// Exposes reports whether a program with these mistakes, and no other, fails a trace.
func (s *Suite) Exposes(trace *cases.Trace, mistakes []result.Claim) bool {
	return s.analyzed.Exposes(trace, mistakes)
}

// RuleCases returns the traces by which the rules are judged, or nil if the track has no judge.
func (s *Suite) RuleCases() []trial.Case { return s.analyzed.RuleCases() }

// JudgeRules judges the runs of a program on [Suite.RuleCases].
func (s *Suite) JudgeRules(runs []trial.Run) []result.Rule { return s.analyzed.JudgeRules(runs) }

// BreaksRule reports whether a step of one run breaks the rule.
func (s *Suite) BreaksRule(run trial.Run, id string) bool { return s.analyzed.BreaksRule(run, id) }

// KeptSteps counts, by the id of a rule, the replies that keep it in runs on [Suite.RuleCases].
func (s *Suite) KeptSteps(runs []trial.Run) map[string]int { return s.analyzed.KeptSteps(runs) }
