package report_test

import (
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func TestAFailedTestOfTheCourseIsARiskOnlyWithFullPoints(t *testing.T) {
	for want, r := range map[bool]result.Result{true: accepted(), false: wrongAnswer()} {
		r.Risks = []result.Risk{{ID: result.RiskCourseTest, Text: "It fails the course's test 1."}, {ID: "crlf", Text: "CRLF."}}
		text := textOf(t, r, report.TextOptions{})
		if strings.Contains(text, "course's test") != want || !strings.Contains(text, "Risk: CRLF.") {
			t.Errorf("the course's test should be mentioned: %v\n%s", want, text)
		}
	}
}

func TestTheSummaryCountsNoSourceLineAsARisk(t *testing.T) {
	r := twoFaults()
	r.Risks = []result.Risk{{ID: "crlf", Text: "CRLF."}}
	since := "Last time: 10 points. 48 more cases pass now, and 1 case that passed fails (1-log/empty-log)."
	options := report.TextOptions{Since: since, LastFindingIsGone: true, SpareLine: true}
	wantParts(t, sectionOf(textOf(t, r, options), "Summary"), "main.py:47", "main.py:3", "CRLF.")
}
