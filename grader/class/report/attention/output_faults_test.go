package attention

import (
	"testing"

	"isrgrade/grader/result"
)

func TestWhoIsListedForUnreadableReplies(t *testing.T) {
	const penalty result.Points = 1000
	for _, row := range []struct {
		name   string
		change func(s *Summary)
		want   bool
	}{
		{"they may cost more than the penalty", func(*Summary) {}, true},
		{"they may cost just the penalty", func(s *Summary) { s.UnreadablePoints = penalty }, false},
		{"a debug print has cost the penalty already", func(s *Summary) {
			s.UnreadablePoints, s.ScoreIfFixed = 1, new(s.Score+penalty)
		}, true},
		{"the class has no penalty", func(s *Summary) { s.HasOutputPenalty = false }, false},
		{"the score is listed as low", func(s *Summary) { s.Score = 2000 }, false},
		{"the instructor has set the points", func(s *Summary) { s.PointsSet = true }, false},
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
		summary Summary
		want    bool
	}{
		{"the class has no penalty", Summary{Score: 2000, ScoreIfFixed: fixed}, false},
		{"the class has a penalty", Summary{Score: 2000, ScoreIfFixed: fixed, HasOutputPenalty: true}, true},
		{"the fault is a wrong rule", Summary{Score: 2000, HasOutputPenalty: true}, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			if got := row.summary.isCoveredByPenalty(); got != row.want {
				t.Errorf("is covered: %t", got)
			}
		})
	}
}

func TestOnlyAnOldResultWithAPenaltyGetsAWarning(t *testing.T) {
	for _, s := range []Summary{
		{HasOutputPenalty: true}, {PredatesIfFixed: true}, {HasOutputPenalty: true, PredatesIfFixed: true},
	} {
		warning := Index{Summaries: []Summary{s}}.oldResultsWarning()
		if (warning != nil) != (s.HasOutputPenalty == s.PredatesIfFixed) {
			t.Errorf("with a penalty: %t; old: %t; got %q", s.HasOutputPenalty, s.PredatesIfFixed, warning)
		}
	}
}
