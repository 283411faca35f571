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
	r := result.Result{
		Verdict: result.WrongAnswer, Score: 150, MaxScore: 10000,
		Cases: []result.CaseResult{
			{Name: "right", Verdict: result.Accepted},
			wrong("two", false, "-a| b| c| d| e| f| g| h| i|+\x1b[2J "),
			wrong("silent", false, "-a|-b"),
			{Name: "crash", Verdict: result.RunTimeError, Reason: "ended with exit code 1"},
			{
				Name: "error", Verdict: result.RunTimeError,
				Evidence: &result.Evidence{Stderr: []string{"KeyError: \x1b"}},
			},
			wrong("secret", true, "-x"),
		},
	}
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
error: run time error: KeyError: ␛
1 hidden case fails; --verbose shows the diffs
1.5 of 100 points
`
	got := render(t, func(w *strings.Builder) error { return report.WriteDiff(w, r, report.TextOptions{}) })
	if got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestTheDiffSaysWhatWasGradedIfTheCommandMayNotTell(t *testing.T) {
	const program, points = "work (Python, exercise isr, 0 cases", "0 of 0 points\n"
	for name, test := range map[string]struct {
		change func(r *result.Result)
		want   string
	}{
		"one program in the handout's format": {func(*result.Result) {}, points},
		"a note": {func(r *result.Result) { r.Notes = []string{"A\nB."} },
			"A␊B.\n" + points},
		"another dialect": {
			func(r *result.Result) { r.Dialect = "course" }, program + ", dialect course)\n" + points,
		},
		"several programs": {
			func(r *result.Result) { r.Chosen = "graded a.py" },
			program + ")\nThere are several programs: graded a.py.\n" + points,
		},
	} {
		r := result.Result{
			Program: "work", Language: "Python", Track: "isr", Dialect: "handout",
			Verdict: result.Accepted,
		}
		test.change(&r)
		got := render(t, func(w *strings.Builder) error { return report.WriteDiff(w, r, report.TextOptions{}) })
		if got != test.want {
			t.Errorf("%s: got\n%swant\n%s", name, got, test.want)
		}
	}
}
