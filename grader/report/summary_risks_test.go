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

func TestTheSummaryCountsNoSourceLineAsARisk(t *testing.T) {
	result := twoFaults()
	result.Risks = []grader.Risk{{ID: "crlf", Text: "CRLF."}}
	since := "Last time: 10 points. 48 more cases pass now, and 1 case that passed fails (1-log/empty-log)."
	options := report.TextOptions{Since: since, LastFindingIsGone: true, SpareLine: true}
	wantParts(t, sectionOf(textOf(t, result, options), "Summary"), "main.py:47", "main.py:3", "CRLF.")
}
