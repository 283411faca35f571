package result

import (
	"fmt"
	"math"
	"testing"

	"pgregory.net/rapid"
)

func TestScaleScore(t *testing.T) {
	for _, test := range []struct {
		name                        string
		score, from, to, step, want Points
	}{
		{"an ordinary score", 8750, 10000, 2000, 0, 1750},
		{"half a hundredth rounds up", 25, 10000, 200, 0, 1},
		{"almost all points", 9978, 10000, 200, 0, 199},
		{"almost all points, in whole points", 9978, 10000, 2000, 100, 1900},
		{"almost all points, in tenths", 9996, 10000, 10000, 10, 9990},
		{"it rounds only once", 7249, 10000, 2000, 100, 1400},
		{"all points", 2000, 2000, 10000, 100, 10000},
		{"all points of a maximum between two steps", 10000, 10000, 740, 100, 740},
		{"almost all points of that maximum", 9999, 10000, 760, 100, 700},
		{"extra credit", 11000, 10000, 2000, 100, 2200},
		{"a little extra credit", 10001, 10000, 740, 100, 740},
		{"the new maximum is unknown", 1996, 2000, 0, 100, 1900},
		{"the old maximum is unknown", 1996, 0, 2000, 0, 1996},
		{"both are unknown", 1996, 0, 0, 100, 2000},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := ScaleScore(test.score, test.from, test.to, test.step); got != test.want {
				t.Errorf("got %s, want %s", got, test.want)
			}
		})
	}
}

// drawNearlyRight returns a result of 100 points in which some stages lack a small case. Some of those cases fail only
// by a fault of output.
func drawNearlyRight(t *rapid.T) Result {
	r := Result{MaxScore: Hundred}
	left, ifFixed := Hundred, Points(0)
	for i := rapid.IntRange(0, 4).Draw(t, "stages"); i >= 0; i-- {
		stage := StageResult{ID: fmt.Sprint(i), MaxScore: left}
		if i > 0 {
			stage.MaxScore = Points(rapid.IntRange(1, 2000).Draw(t, "worth"))
		}
		left -= stage.MaxScore
		lost := min(stage.MaxScore, Points(rapid.IntRange(0, 120).Draw(t, "lost")))
		stage.Score = stage.MaxScore - lost
		failed := CaseResult{Stage: stage.ID, MaxScore: lost, PassesIfFixed: rapid.Bool().Draw(t, "fixable")}
		r.Cases = append(r.Cases, CaseResult{Stage: stage.ID, Score: stage.Score, MaxScore: stage.Score}, failed)
		r.Stages = append(r.Stages, stage)
		ifFixed += stage.Score + failed.ScoreIfFixed()
	}
	if ifFixed > r.ScoreOfCases() {
		r.ScoreIfFixed = &ifFixed
	}
	return r.WithOutputPenalty(rapid.SampledFrom([]*Points{nil, new(Points(0)), new(Points(20))}).Draw(t, "penalty"))
}

func TestRoundingNeverGivesAllPoints(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		exact := drawNearlyRight(t)
		r := exact.In(Total(rapid.SampledFrom([]int{100, 200, 500, 2000}).Draw(t, "total")))
		if (r.Score == r.MaxScore) != (exact.Score == exact.MaxScore) || r.Score < r.ScoreOfCases() {
			t.Fatalf("%s of 100 became %s of %s, in the stages %+v", exact.Score, r.Score, r.MaxScore, r.Stages)
		}
		if exact.RestoredPoints() == 0 && r.Score != r.ScoreOfCases() {
			t.Fatalf("the stages %+v do not add up to %s", r.Stages, r.Score)
		}
		if ifFixed := r.ScoreIfFixed; ifFixed != nil {
			if (*ifFixed == r.MaxScore) != (*exact.ScoreIfFixed == Hundred) || *ifFixed < r.Score {
				t.Fatalf("%s without faults of output became %s of %s", exact.ScoreIfFixed, ifFixed, r.MaxScore)
			}
		}
		checkFullStages(t, r.Stages, exact.Stages)
		checkFullStages(t, r.StagesIfFixed(), exact.StagesIfFixed())
	})
}

func checkFullStages(t *rapid.T, shown, exact []StageResult) {
	for i, stage := range shown {
		if stage.MaxScore > 0 && (stage.Score == stage.MaxScore) != (exact[i].Score == exact[i].MaxScore) {
			t.Fatalf("the stage %+v became %+v", exact[i], stage)
		}
	}
}

func TestAResultOfAnEarlierReleaseKeepsItsRounding(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		exact := drawNearlyRight(t)
		exact.Grader = rapid.SampledFrom([]string{"1.18.0", "2.1.0"}).Draw(t, "release")
		want := Points(math.Floor(float64(exact.Score)/50 + 0.5))
		if got := exact.In(200).Score; got != want {
			t.Fatalf("%s of 100 became %s of 2, want %s", exact.Score, got, want)
		}
	})
}
