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
