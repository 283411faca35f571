package attention

import (
	"slices"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

func TestNoDeductionIsCalledLargerThanAllPoints(t *testing.T) {
	var class Index
	class.Notices.Terms.Rule = &late.Rule{Deduct: 1000, IsPercent: true, Per: late.Hour, Until: late.Forever}
	graded := assessment.Assessment{ID: "ada", Program: "a.c", MaxScore: result.Hundred}
	graded.Result.Score = result.Hundred
	decided := decision.Adjustment{Late: new(3 * late.Day)}
	class.Summaries = []summary.Summary{summary.Of(decided.Apply(graded, class.Notices.Terms))}
	want := []string{"late submissions: 1 with a deduction of 100"}
	if got := class.lateRemarks(); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
