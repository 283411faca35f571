package pages

import (
	"slices"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

func TestAFailureOfTheGraderIsNoZero(t *testing.T) {
	graded := func(verdict result.Verdict, score result.Points) assessment.Assessment {
		stages := []result.StageResult{{ID: "1-log", Score: score, MaxScore: result.Hundred}}
		r := result.Result{Verdict: verdict, Score: score, MaxScore: result.Hundred, Stages: stages}
		return assessment.Assessment{Result: r}
	}
	decided := graded(result.JudgeError, 0)
	decided.FinalScore = new(result.Points(9000))
	decided.PointsSet = true
	var class attention.Index
	for _, test := range []struct {
		name   string
		graded assessment.Assessment
		want   []string // score, 1-log and graded_score
	}{
		{"a program that earns nothing", graded(result.WrongAnswer, 0), []string{"0", "0", "0"}},
		{"the grader fails", graded(result.JudgeError, 0), []string{"", "", ""}},
		{"the grader fails on one case", graded(result.JudgeError, 8000), []string{"", "", ""}},
		{"points are set after a failure", decided, []string{"90", "", ""}},
	} {
		class.Summaries = append(class.Summaries, summary.Of(test.graded))
		row, err := csvRow([]string{"1-log"}, test.graded)
		if err != nil {
			t.Fatal(err)
		}
		cell := func(heading string) string { return row[slices.Index(csvHeader([]string{"1-log"}), heading)] }
		if got := []string{cell("score"), cell("1-log"), cell("graded_score")}; !slices.Equal(got, test.want) {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
	if got := summarize(class); got.Mean != 4500 || got.Median != 4500 || got.WithoutScore != 2 {
		t.Errorf("got mean %s and median %s without %d, want 45 without 2", got.Mean, got.Median, got.WithoutScore)
	}
}
