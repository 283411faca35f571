package classpage

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// lastStage returns the summary of a result with one stage, in which each of count cases is worth 5 points. The
// result lists the named cases. A name that begins with "-" fails, and one that ends with "?" is hidden.
func lastStage(count int, names ...string) summary.Summary {
	var r assessment.Assessment
	stage := result.StageResult{ID: "7-last", Cases: count, MaxScore: result.Points(500 * count)}
	for _, name := range names {
		c := result.CaseResult{Stage: stage.ID, Verdict: result.WrongAnswer, MaxScore: 500}
		c.Name, c.Hidden = strings.CutSuffix(stage.ID+"/"+strings.TrimPrefix(name, "-"), "?")
		if !strings.HasPrefix(name, "-") {
			c.Verdict, c.Score = result.Accepted, c.MaxScore
		}
		stage.Score += c.Score
		r.Cases = append(r.Cases, c)
	}
	r.Stages = []result.StageResult{stage}
	return summary.Of(r)
}

func TestTheChartJudgesAStageByItsOwnCases(t *testing.T) {
	type class = []summary.Summary
	right := lastStage(2, "a", "all-rules-1")
	// The counts are those of no points, under half, half or more, and all points.
	for situation, row := range map[string]struct {
		class class
		want  string
	}{
		"another rule is wrong": {class{lastStage(2, "a", "-all-rules-1")}, "7-last [0 0 0 1], all-rules [1 0 0 0]"},
		"its own rule is wrong": {class{lastStage(2, "-a", "all-rules-1")}, "7-last [1 0 0 0], all-rules [0 0 0 1]"},
		"an older edition":      {class{lastStage(2, "a", "-b")}, "7-last [0 0 1 0]"},
		"two editions":          {class{lastStage(2, "a", "-b"), right}, "7-last [0 0 1 1], all-rules [0 0 0 1]"},
		"a failed build":        {class{lastStage(2), right}, "7-last [1 0 0 1], all-rules [1 0 0 1]"},
		"grading stopped early": {class{lastStage(2, "a"), right}, "7-last [0 0 0 2], all-rules [1 0 0 1]"},
		"only all-rules cases":  {class{lastStage(1, "-all-rules-1")}, "all-rules [1 0 0 0]"},
		"a hidden case":         {class{lastStage(2, "a", "-all-rules-1?")}, "7-last [0 0 1 0]"},
		"a stage without cases": {class{lastStage(0)}, "7-last [0 0 0 1]"},
	} {
		var got []string
		for _, stage := range stageDistributions(row.class, stagesOf(row.class)) {
			got = append(got, fmt.Sprint(stage.ID, " ", stage.Counts))
		}
		if strings.Join(got, ", ") != row.want {
			t.Errorf("%s: the chart has %q, want %q", situation, got, row.want)
		}
	}
}

func TestTheTableKeepsThePointsOfAllRulesInTheirStage(t *testing.T) {
	one := lastStage(3, "a", "all-rules-1", "-all-rules-2")
	page := indexText(t, attention.Index{Summaries: []summary.Summary{one}})
	if !strings.Contains(page, `data-label="7-last">10<`) || strings.Contains(page, `data-label="all-rules"`) {
		t.Error("the table does not have the 10 points in the column of the stage alone")
	}
	if !strings.Contains(page, "<code>all-rules</code>") {
		t.Error("the chart has no row for the all-rules cases")
	}
}

func TestTheChartLeavesOutAStudentWithoutASubmission(t *testing.T) {
	absent := lastStage(1)
	absent.PointsSet = true
	page := indexText(t, attention.Index{Summaries: []summary.Summary{lastStage(1, "a"), absent}})
	const bar = `<rect class="h3" x="0" width="1000" height="10"><title>all: 1</title>`
	if !strings.Contains(page, bar) || !strings.Contains(page, "<title>none: 0</title>") {
		t.Error("the one submission, which has all points, does not fill the bar of its stage")
	}
}
