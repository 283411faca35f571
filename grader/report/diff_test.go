package report_test

import (
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// The hunks are those that GNU diff -u prints for the same two files.
func TestTheDiffIsUnifiedAndKeepsHiddenCasesToItself(t *testing.T) {
	wrong := func(name string, hidden bool, diff string) result.CaseResult {
		evidence := &result.Evidence{Diff: strings.Split(diff, "|")}
		return result.CaseResult{Name: name, Hidden: hidden, Verdict: result.WrongAnswer, Evidence: evidence}
	}
	r := result.Result{Verdict: result.WrongAnswer, Score: 150, MaxScore: 10000, Cases: []result.CaseResult{
		{Name: "right", Verdict: result.Accepted},
		wrong("two", false, "-a| b| c| d| e| f| g| h| i|+\x1b[2J "),
		wrong("silent", false, "-a|-b"),
		{Name: "crash", Verdict: result.RunTimeError, Reason: "ended with exit code 1"},
		wrong("secret", true, "-x"),
	}}
	const want = `--- two expected
+++ two actual
@@ -1,4 +1,3 @@
-a
 b
 c
 d
@@ -7,3 +6,4 @@
 g
 h
 i
+␛[2J␣
--- silent expected
+++ silent actual
@@ -1,2 +0,0 @@
-a
-b
crash: run time error; ended with exit code 1
1 hidden case fails; --verbose shows the diffs
1.5 of 100 points
`
	got := render(t, func(w *strings.Builder) error { return report.WriteDiff(w, r, report.TextOptions{}) })
	if got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
