package decision

import (
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
)

func TestADecisionDoesNotRoundUpToAllPoints(t *testing.T) {
	for _, test := range []struct {
		name, release string
		lost          result.Points // of 100, in each of two stages
		decided       Adjustment
		want          string // of 2 points
	}{
		{"a note", "3.0.0", 5, Adjustment{Note: "seen"}, "1.98"},
		{"a note on an old result", "2.1.0", 5, Adjustment{Note: "seen"}, "2"},
		{"a tiny deduction from all points", "3.0.0", 0, Adjustment{Deduct: new(result.Points(1))}, "1.99"},
		{"a tiny deduction raises no score", "3.0.0", 5, Adjustment{Deduct: new(result.Points(1))}, "1.98"},
		{"all points are set", "3.0.0", 5, Adjustment{Points: new(result.Hundred)}, "2"},
	} {
		t.Run(test.name, func(t *testing.T) {
			stage := result.StageResult{Score: 5000 - test.lost, MaxScore: 5000}
			stages := []result.StageResult{stage, stage}
			r := result.Result{Grader: test.release, Score: 2 * stage.Score, MaxScore: result.Hundred, Stages: stages}
			got := test.decided.Apply(assessment.Assessment{Result: r}, Terms{Total: 200}).Score()
			if got.String() != test.want {
				t.Errorf("got %s, want %s", got, test.want)
			}
		})
	}
}
