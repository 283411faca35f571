package grader

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// This file scores a program as if it had no faults of output.

// WithOutputPenalty returns a suite in which faults of output, such as a debug print, cost at most the given number of
// the 100 points. A nil penalty is no limit.
func (s *Suite) WithOutputPenalty(penalty *result.Points) *Suite {
	limited := *s
	limited.outputPenalty = penalty
	return &limited
}

// OutputPenalty returns the value that was given to [Suite.WithOutputPenalty].
func (s *Suite) OutputPenalty() *result.Points { return s.outputPenalty }

// withScoreIfFixed adds to the result of some runs the score without faults of output.
func (s *Suite) withScoreIfFixed(r result.Result, runs []trial.Run) result.Result {
	if s.outputPenalty != nil && r.HiddenCases > 0 {
		visible := result.WithoutHiddenCases(r).Cases
		markReadings(visible, lists.Filter(runs, trial.IsVisible))
		r.VisibleScoreIfFixed = scoreIfFixed(visible)
	}
	markReadings(r.Cases, runs)
	r.ScoreIfFixed = scoreIfFixed(r.Cases)
	hasFault := slices.ContainsFunc(r.Hints, result.Hint.IsAboutOutput)
	isInDoubt := slices.ContainsFunc(r.Cases, func(c result.CaseResult) bool { return c.Unreadable != "" })
	r.NoGainIfFixed = hasFault && !isInDoubt && r.NotRun == 0 && r.ScoreIfFixed == nil
	return r
}

// markReadings marks the cases that fail only by faults of output, and those whose replies cannot be read.
func markReadings(all []result.CaseResult, runs []trial.Run) {
	for i, reading := range trial.ReadAll(runs) {
		all[i].PassesIfFixed = reading.Passes && runs[i].Failed()
		all[i].Unreadable = reading.Unreadable
	}
}

// scoreIfFixed returns the value of [result.Grade.ScoreIfFixed].
func scoreIfFixed(all []result.CaseResult) *result.Points {
	if !slices.ContainsFunc(all, func(c result.CaseResult) bool { return c.PassesIfFixed }) {
		return nil
	}
	var score result.Points
	for _, c := range all {
		if c.PassesIfFixed || c.Verdict == result.Accepted {
			score += c.MaxScore
		}
	}
	return &score
}
