package report_test

import (
	"bytes"
	"io"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/classpage"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func withBehavior() result.Result {
	r := wrongAnswer()
	r.Mistakes, r.NextStage = nil, "3-shrink"
	r.Behavior = []result.Behavior{{
		Rule: "last-fetch", Does: "it forgot", Should: "It should remember.", Causes: []result.Cause{{Rule: "caught-up", Does: "it ignored"}},
	}}
	return r
}

func TestBehaviorsAppearWhereMistakesDo(t *testing.T) {
	for name, write := range map[string]func(io.Writer, result.Result) error{
		"text":    func(w io.Writer, r result.Result) error { return report.WriteText(w, r, report.TextOptions{}) },
		"summary": withOptions(report.WriteGitHubSummary), "TAP": report.WriteTAP, "JUnit": report.WriteJUnit, "SARIF": report.WriteSARIF, "JSON": report.WriteJSON,
		"HTML": writeHTML,
	} {
		var out bytes.Buffer
		if err := write(&out, withBehavior()); err != nil || !strings.Contains(out.String(), "it forgot") {
			t.Errorf("%s does not show the behavior (%v)", name, err)
		}
		if text := out.String(); name == "text" && (!strings.Contains(text, "it ignored") || strings.Contains(text, "Next:") || strings.Contains(text, "No known")) {
			t.Errorf("want the other cause, and no stage to work on:\n%s", text)
		}
	}
}

func TestAClassIsGroupedByBehavior(t *testing.T) {
	var out bytes.Buffer
	summaries := slices.Repeat([]summary.Summary{summary.Of(assessed(withBehavior()))}, 2)
	err := classpage.Write(&out, attention.Index{Summaries: summaries})
	if groups := strings.Count(out.String(), "<span>behaves as if it forgot"); err != nil || groups != 1 {
		t.Errorf("two equal programs are in %d groups (%v)", groups, err)
	}
}
