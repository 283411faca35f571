package attention

import (
	"testing"

	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

func TestWhoIsListedForUnreadableReplies(t *testing.T) {
	const penalty result.Points = 1000
	for _, row := range []struct {
		name   string
		change func(s *summary.Summary)
		want   bool
	}{
		{"they may cost more than the penalty", func(*summary.Summary) {}, true},
		{"they may cost just the penalty", func(s *summary.Summary) { s.UnreadablePoints = penalty }, false},
		{"a debug print has cost the penalty already", func(s *summary.Summary) {
			s.UnreadablePoints, s.ScoreIfFixed = 1, new(s.Score+penalty)
		}, true},
		{"the class has no penalty", func(s *summary.Summary) { s.HasOutputPenalty = false }, false},
		{"the score is listed as low", func(s *summary.Summary) { s.Score = 2000 }, false},
		{"the instructor has set the points", func(s *summary.Summary) { s.PointsSet = true }, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			r := adasRecord{}.build()
			r.Result.HasOutputPenalty, r.Result.PenaltyShare, r.Result.UnreadablePoints = true, penalty, penalty+1
			r.Result.Score, r.Result.MaxScore = 8000, 10000
			row.change(r.Result)
			if got := askUnreadableReplies(r) != nil; got != row.want {
				t.Errorf("listed: %t", got)
			}
		})
	}
}

func TestWhomThePenaltyCovers(t *testing.T) {
	fixed := new(result.Points(10000))
	for _, row := range []struct {
		name    string
		summary summary.Summary
		want    bool
	}{
		{"the class has no penalty", summary.Summary{Score: 2000, ScoreIfFixed: fixed}, false},
		{"the class has a penalty", summary.Summary{Score: 2000, ScoreIfFixed: fixed, HasOutputPenalty: true}, true},
		{"the fault is a wrong rule", summary.Summary{Score: 2000, HasOutputPenalty: true}, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			if got := isCoveredByPenalty(row.summary); got != row.want {
				t.Errorf("is covered: %t", got)
			}
		})
	}
}

func TestOnlyAnOldResultWithAPenaltyGetsAWarning(t *testing.T) {
	for _, s := range []summary.Summary{
		{HasOutputPenalty: true}, {PredatesIfFixed: true}, {HasOutputPenalty: true, PredatesIfFixed: true},
	} {
		warning := Index{Summaries: []summary.Summary{s}}.oldResultsWarning()
		if (warning != nil) != (s.HasOutputPenalty == s.PredatesIfFixed) {
			t.Errorf("with a penalty: %t; old: %t; got %q", s.HasOutputPenalty, s.PredatesIfFixed, warning)
		}
	}
}
