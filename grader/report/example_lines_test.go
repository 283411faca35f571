package report_test

import (
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func TestALongInputIsReplayedFromAFile(t *testing.T) {
	r := wrongAnswer()
	r.Run = []string{"python3", "leader.py"}
	r.Counterexample.Trace += strings.Repeat("t=7777 APPEND 1\n", 40)
	if text := textOf(t, r, report.TextOptions{}); strings.Contains(text, "printf") {
		t.Errorf("the input is pasted:\n%s", text)
	}
	var options report.TextOptions
	options.SaveInput = func(input string) string {
		if strings.Count(input, "t=7777") != 40 {
			t.Errorf("saved %q", input)
		}
		return "my cache/1.txt"
	}
	text := textOf(t, r, options)
	if wantParts(t, text, "python3 leader.py < 'my cache/1.txt'"); strings.Contains(text, "t=7777") {
		t.Errorf("the input goes on after the wrong reply:\n%s", text)
	}
	options.SaveInput = func(string) string { return "~/my cache/1.txt" }
	wantParts(t, textOf(t, r, options), "python3 leader.py < ~/'my cache/1.txt'")
}

func TestTheEndOfALiveReportAddsOnlyTheLineAndTheSummary(t *testing.T) {
	early, final := wrongAnswer(), wrongAnswer()
	final.Locations = []result.Location{{File: "leader.go", Line: 9, Source: "if lag >= max {", Evidence: result.EvidenceEdit}}
	var end strings.Builder
	if err := report.WriteAfterSearch(&end, early, final, report.TextOptions{}); err != nil {
		t.Fatal(err)
	}
	wantParts(t, end.String(), "9 | if lag >= max {", "Summary", "Where it is wrong: leader.go:9")
	if strings.Contains(end.String(), "REPLICAS") || strings.Contains(end.String(), "No line") {
		t.Errorf("got\n%s", &end)
	}
}
