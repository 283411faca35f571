package result

import "testing"

func TestWhichPointsTheOutputPenaltyRestores(t *testing.T) {
	points := func(n Points) *Points { return new(n * point) }
	for _, test := range []struct {
		situation        string
		penalty, ifFixed *Points
		want             Points
	}{
		{"a debug print costs 70 points", points(10), points(90), 60},
		{"it costs less than the penalty", points(10), points(25), 0},
		{"no penalty is set", nil, points(120), 0},
		{"the program has no fault of output", points(10), nil, 0},
	} {
		t.Run(test.situation, func(t *testing.T) {
			r := Result{
				MaxScore: 100 * point, ScoreIfFixed: test.ifFixed,
				Stages: []StageResult{{Score: 20 * point}},
			}
			if got := r.WithOutputPenalty(test.penalty).RestoredPoints(); got != test.want*point {
				t.Errorf("got %s points, want %s", got, test.want*point)
			}
		})
	}
}

func TestWhichOldResultsWereNeverScoredAgain(t *testing.T) {
	for _, test := range []struct {
		situation string
		r         Result
		want      bool
	}{
		{"a wrong answer of 1.13.0", Result{
			Grader:  "1.13.0",
			Verdict: WrongAnswer,
		}, true},
		{"a crash of 1.13.0", Result{
			Grader:  "1.13.0",
			Verdict: RunTimeError,
		}, true},
		{"a right program of 1.13.0", Result{
			Grader:  "1.13.0",
			Verdict: Accepted,
		}, false},
		{"a wrong answer of 1.14.0", Result{
			Grader:  "1.14.0",
			Verdict: WrongAnswer,
		}, false},
		{"a wrong answer of a later major version", Result{
			Grader:  "2.0.0",
			Verdict: WrongAnswer,
		}, false},
		{"a version that cannot be read", Result{
			Grader:  "1.x",
			Verdict: WrongAnswer,
		}, false},
	} {
		t.Run(test.situation, func(t *testing.T) {
			if got := test.r.PredatesScoreIfFixed(); got != test.want {
				t.Errorf("got %t, want %t", got, test.want)
			}
		})
	}
}
