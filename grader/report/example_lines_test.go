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

func afterSearch(t *testing.T, early, final result.Result, wasStopped bool) string {
	t.Helper()
	return render(t, func(w *strings.Builder) error {
		return report.WriteAfterSearch(w, early, final, wasStopped, report.TextOptions{})
	})
}

func TestTheReportBeforeTheSearchIsComplete(t *testing.T) {
	r := wrongAnswer()
	r.Run = []string{"python3", "leader.py"}
	text := render(t, func(w *strings.Builder) error { return report.WriteBeforeSearch(w, r, report.TextOptions{}) })
	wantParts(t, text, "REPLICAS", "try it", "Summary", "Fix first")
}

func TestTheSearchAddsOnlyItsResultToALiveReport(t *testing.T) {
	const outOfTime = "The search for the line ran out of time after 20 s; set ISRGRADE_LOCATE_TIME=2m."
	line := []result.Location{{File: "leader.go", Line: 9, Source: "if lag >= max {", Evidence: result.EvidenceEdit}}
	for name, test := range map[string]struct {
		lines      []result.Location
		note       string
		wasStopped bool
		want       []string
	}{
		"a line":      {lines: line, want: []string{"Where it is wrong: leader.go:9", "9 | if lag >= max {"}},
		"nothing":     {want: []string{"found no line"}},
		"out of time": {note: outOfTime, want: []string{"ran out of time", "ISRGRADE_LOCATE_TIME=2m"}},
		"Ctrl-C":      {wasStopped: true, want: []string{"was stopped"}},
	} {
		final := wrongAnswer()
		final.Locations, final.SearchNote, final.SearchTimedOut = test.lines, test.note, test.note != ""
		text := afterSearch(t, wrongAnswer(), final, test.wasStopped)
		wantParts(t, text, test.want...)
		if strings.Count(text, "\n") > 5 || strings.Contains(text, "found no line") != (name == "nothing") {
			t.Errorf("%s: got\n%s", name, text)
		}
	}
}

func TestALineDoesNotReplaceTheFindingOfAMissingStage(t *testing.T) {
	early := wrongAnswer()
	early.Mistakes = nil
	early.Step = &result.Step{Stage: early.NextStage, Title: "shrink", Counterexample: early.Counterexample}
	wantParts(t, textOf(t, early, report.TextOptions{}), "missing or not working yet")
	final := early
	final.Locations = []result.Location{{
		File: "leader.go", Line: 9, Source: "if lag >= max {", Evidence: result.EvidenceEdit, Fault: result.FaultStep,
	}}
	text := afterSearch(t, early, final, false)
	if wantParts(t, text, "Where it is wrong: leader.go:9"); strings.Contains(text, "REPLICAS") {
		t.Errorf("the finding is written again:\n%s", text)
	}
}
