package grader

import (
	"context"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// ShortestTrace returns a trace that exposes the mistake, or nil if there is none in the exercise's bounded models, which are
// small enough to be searched exhaustively. The trace is proved shortest only within those models; see
// [mistakesearch.ShortestTrace].
func ShortestTrace(ctx context.Context, exercise *gen.Exercise, mutation reference.Mutation) (*cases.Trace, error) {
	return mistakesearch.ShortestTrace(ctx, exercise, mutation)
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

// RuleCases returns the traces on which a program's replies are checked against one rule at a time, to tell the student which
// rules the program keeps. It returns nil if the track has no such check.
func (s *Suite) RuleCases() []trial.Case { return s.analyzed.RuleCases() }

// JudgeRules reports for each rule whether the program keeps it, given the program's runs on [Suite.RuleCases].
func (s *Suite) JudgeRules(runs []trial.Run) []result.Rule { return s.analyzed.JudgeRules(runs) }

// BreaksRule reports whether some reply in the run breaks the rule with the given id.
func (s *Suite) BreaksRule(run trial.Run, id string) bool { return s.analyzed.BreaksRule(run, id) }

// KeptSteps returns, for the id of each rule, the number of replies that obey that rule. The runs must be those of
// [Suite.RuleCases].
func (s *Suite) KeptSteps(runs []trial.Run) map[string]int { return s.analyzed.KeptSteps(runs) }

// OtherMistakes returns an example of each mistake that an edit of the program must not bring in.
func (s *Suite) OtherMistakes(r result.Result) []diagnosis.MistakeExample {
	return s.analyzed.OtherMistakes(r)
}
