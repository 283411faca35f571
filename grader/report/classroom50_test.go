package report_test

import (
	"encoding/base64"
	"encoding/json"
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func TestClassroom50ScoresAreIntegersThatSumToTheTotal(t *testing.T) {
	type scores struct {
		Score int64
		Max   int64 `json:"max-score"`
	}
	r := result.Result{
		Verdict: result.WrongAnswer,
		Stages: []result.StageResult{
			{ID: "1-log", Score: 1250, MaxScore: 1250, Passed: 2, Cases: 2},
			{ID: "2-fetch", Score: 2917, MaxScore: 8750, Passed: 1, Cases: 3},
		},
	}
	for verdict, want := range map[result.Verdict]scores{result.WrongAnswer: {4167, 10000}, result.JudgeError: {}} {
		r.Verdict = verdict
		text := render(t, func(w *strings.Builder) error {
			return report.WriteClassroom50(w, r, report.Classroom50Submission{})
		})
		var got struct {
			scores
			Schema string
			Tests  []struct {
				scores
				Passed bool
			}
		}
		if err := json.Unmarshal([]byte(text), &got); err != nil {
			t.Fatal(err)
		}
		var sum scores
		for i, test := range got.Tests {
			sum = scores{sum.Score + test.Score, sum.Max + test.Max}
			if test.Passed != (i == 0) {
				t.Errorf("test %d: passed is %v", i, test.Passed)
			}
		}
		if got.Schema != "classroom50/result/v1" || got.scores != want || sum != want || got.Tests == nil {
			t.Errorf("%s: want %v in\n%s", verdict, want, text)
		}
	}
}

// These platforms add up the tests.
func TestTheTestsAddUpToAScoreWithTheOutputPenalty(t *testing.T) {
	r := result.Result{
		Verdict: result.WrongAnswer, MaxScore: 10000, ScoreIfFixed: new(result.Points(10000)),
		Stages: []result.StageResult{{ID: "a", MaxScore: 3333}, {ID: "b", MaxScore: 6667}},
	}.WithOutputPenalty(new(result.Points(1000)))
	classroom50 := render(t, func(w *strings.Builder) error {
		return report.WriteClassroom50(w, r, report.Classroom50Submission{})
	})
	outputs := render(t, func(w *strings.Builder) error { return report.WriteGitHubOutputs(w, r) })
	_, encoded, _ := strings.Cut(outputs, "result=")
	github, _ := base64.StdEncoding.DecodeString(encoded)
	for text, left := range map[string]float64{classroom50: 9000, string(github): 90} {
		var got struct{ Tests []struct{ Score float64 } }
		err := json.Unmarshal([]byte(text), &got)
		for _, test := range got.Tests {
			left -= test.Score
		}
		if err != nil || left != 0 {
			t.Errorf("%v points are missing (%v) in\n%s", left, err, text)
		}
	}
}
