package result

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/internal/lists"
)

// drawResult returns a result of 100 points. Its last stage is hidden, and some stages are passed or failed as a whole.
func drawResult(t *rapid.T) Result {
	var r Result
	stages := rapid.IntRange(2, 8).Draw(t, "stages")
	for i := range stages {
		stage := StageResult{ID: fmt.Sprint(i), Cases: rapid.IntRange(1, 6).Draw(t, "cases")}
		passes := rapid.SampledFrom([]*rapid.Generator[bool]{rapid.Just(true), rapid.Just(false), rapid.Bool()})
		isPassed := passes.Draw(t, "outcome")
		for k := range stage.Cases {
			c := CaseResult{Stage: stage.ID, Hidden: i == stages-1, Verdict: WrongAnswer}
			c.MaxScore = Points(rapid.IntRange(1, 200).Draw(t, "worth"))
			if c.Hidden && k == stage.Cases-1 {
				c.MaxScore = Hundred - r.MaxScore
			}
			if isPassed.Draw(t, "passed") {
				c.Verdict, c.Score = Accepted, c.MaxScore
				stage.Passed++
			}
			stage.Score, stage.MaxScore = stage.Score+c.Score, stage.MaxScore+c.MaxScore
			r.Score, r.MaxScore = r.Score+c.Score, r.MaxScore+c.MaxScore
			r.Cases = append(r.Cases, c)
		}
		r.Stages = append(r.Stages, stage)
	}
	return r
}

func drawTotal(t *rapid.T) Total {
	return Total(rapid.OneOf(rapid.SampledFrom([]int{100, 500, 2000, 15000}), rapid.IntRange(1, 30000)).Draw(t, "total"))
}

func TestAConvertedResultAddsUp(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		exact, total := drawResult(t), drawTotal(t)
		r := exact.In(total)
		want := Points(math.Floor(float64(exact.Score)*float64(total)/10000 + 0.5))
		// Only a stage that lacks just a hundredth can have been kept from rounding up.
		withheld := Points(len(lists.Filter(r.Stages, func(s StageResult) bool { return s.Score == s.MaxScore-1 })))
		isRounded := want-withheld <= r.Score && r.Score <= want
		if !isRounded || r.ScoreOfCases() != r.Score || r.MaxScore != Points(total) {
			t.Fatalf("got %s of %s, and %s in the stages; want %s", r.Score, r.MaxScore, r.ScoreOfCases(), want)
		}
		var maxima Points
		for _, stage := range r.Stages {
			maxima += stage.MaxScore
			checkStage(t, stage, r.Cases)
		}
		if maxima != Points(total) {
			t.Fatalf("the stages have at most %s points, want %s", maxima, total)
		}
	})
}

func checkStage(t *rapid.T, stage StageResult, all []CaseResult) {
	var score, maximum Points
	for _, c := range all {
		if c.Stage != stage.ID {
			continue
		}
		score, maximum = score+c.Score, maximum+c.MaxScore
		if c.MaxScore < 0 || c.Share() == 0 || c.Score != map[Verdict]Points{Accepted: c.MaxScore}[c.Verdict] {
			t.Fatalf("the case %+v has the wrong points", c)
		}
	}
	if score != stage.Score || maximum != stage.MaxScore {
		t.Fatalf("the cases of %+v have %s of %s", stage, score, maximum)
	}
}

// Gradescope shows the visible points at once, so their rounding must not tell how many hidden cases have failed.
func TestRoundingSaysNothingAboutFailedHiddenCases(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r, total := drawResult(t), drawTotal(t)
		last := len(r.Stages) - 1
		withHidden := func(score Points) []StageResult {
			r.Stages[last].Score = score
			return r.In(total).Stages[:last]
		}
		// The last hundredth of the total is left out, since the hidden stage may have no room for it.
		most := max(0, r.Stages[last].MaxScore-2*Hundred/Points(total)-1)
		some := Points(rapid.Int64Range(0, int64(most)).Draw(t, "hidden points"))
		if got, want := withHidden(some), withHidden(0); !slices.Equal(got, want) {
			t.Fatalf("got %+v with hidden points, and %+v without", got, want)
		}
	})
}

func TestTheOutputPenaltyStaysAShare(t *testing.T) {
	r := Result{MaxScore: Hundred, ScoreIfFixed: new(Points(9077)), Stages: []StageResult{{MaxScore: Hundred}}}
	r = r.WithOutputPenalty(new(Points(1000))).In(2000)
	got := fmt.Sprint(r.ScoreIfFixed, r.PenaltyShare(), r.Score, r.RestoredPoints(), r.OutputPenalty)
	if want := "18.15 2 16.15 16.15 10"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestTheScoresWithoutFaultsOfOutputAreConverted(t *testing.T) {
	r := Result{MaxScore: Hundred, Stages: []StageResult{{MaxScore: Hundred}}}
	r.ScoreIfFixed, r.VisibleScoreIfFixed = new(Points(9000)), new(Points(6000))
	if r = r.In(2000); *r.ScoreIfFixed != 1800 || *r.VisibleScoreIfFixed != 1200 {
		t.Errorf("got %s and %s of 20, want 18 and 12", r.ScoreIfFixed, r.VisibleScoreIfFixed)
	}
}

func TestTheDoubtsOfAChoiceAreConverted(t *testing.T) {
	stored := Doubt{Kind: DoubtChoice, Program: "b.py", Text: "graded a.py, with 80 points"}
	compared := Comparison{Graded: "a.py", Score: 8000, Other: 5000}
	r := Result{ChoiceDoubts: []Doubt{compared.Doubt("b.py"), stored}}.In(2000)
	want := []string{"graded a.py, with 16 points on the visible cases; b.py has 10", stored.Text + " (of 100)"}
	if got := []string{r.ChoiceDoubts[0].Text, r.ChoiceDoubts[1].Text}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	const key = "graded a.py, with 80 points on the visible cases; b.py has 50"
	if r.ChoiceDoubts[0].Key != key || r.ChoiceDoubts[1].Key != stored.Text {
		t.Errorf("the keys of %+v are not the texts of 100 points", r.ChoiceDoubts)
	}
}
