package report_test

import (
	"strings"
	"testing"

	"isrgrade/grader"
	"isrgrade/grader/report"
)

func TestAFailedTestOfTheCourseIsARiskOnlyWithFullPoints(t *testing.T) {
	for want, result := range map[bool]grader.Result{true: accepted(), false: wrongAnswer()} {
		result.Risks = []grader.Risk{{ID: grader.RiskCourseTest, Text: "It fails the course's test 1."}, {ID: "crlf", Text: "CRLF."}}
		text := textOf(t, result, report.TextOptions{})
		if strings.Contains(text, "course's test") != want || !strings.Contains(text, "Risk: CRLF.") {
			t.Errorf("the course's test should be mentioned: %v\n%s", want, text)
		}
	}
}
