package report_test

import (
	"encoding/json"
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func gradescopeOf(t *testing.T, r result.Result) string {
	return gradescopeWith(t, r, result.ShowFull, "hidden")
}

func gradescopeWith(t *testing.T, r result.Result, show result.Show, hidden string) string {
	return render(t, func(w *strings.Builder) error {
		return report.WriteGradescope(w, r, report.GradescopeOptions{Show: show, Hidden: hidden})
	})
}

// Hidden cases are revealed later or never. The text that is shown immediately has at most a hint
// about them.
func TestGradescopeHiddenCaseVisibility(t *testing.T) {
	r := wrongAnswer()
	r.Cases[3].Name, r.Cases[3].Actual = "hidden/secret", "t=918273 LEO=1"
	r.Counterexample.Minimal, r.Counterexample.Actual = result.Reduced, []string{"t=918273 LEO=1"}
	for _, test := range []struct {
		hidden      string
		show        result.Show
		onTop, told bool // whether the secret is in the top-level output, and in its test's output
	}{
		{"hidden", result.ShowFull, false, true}, {"after_due_date", result.ShowFull, false, true}, {"after_published", result.ShowHint, false, false},
		{"hidden", result.ShowNone, false, false}, {"visible", result.ShowFull, true, true}, {"visible", result.ShowHint, false, false},
	} {
		var document struct {
			Output string
			Tests  []struct{ Name, Output, Visibility string }
		}
		text := gradescopeWith(t, r, test.show, test.hidden)
		if err := json.Unmarshal([]byte(text), &document); err != nil {
			t.Fatal(err)
		}
		if onTop := strings.Contains(document.Output, "918273"); onTop != test.onTop {
			t.Errorf("%s, %s: the secret is above the tests: %t", test.hidden, test.show, onTop)
		}
		inTest := false
		for _, entry := range document.Tests {
			want := "visible"
			if strings.Contains(entry.Name, "hidden") {
				want, inTest = test.hidden, strings.Contains(entry.Output, "918273")
			}
			if entry.Visibility != want {
				t.Errorf("%s, %s: %s is shown %q; want %q", test.hidden, test.show, entry.Name, entry.Visibility, want)
			}
		}
		if inTest != test.told {
			t.Errorf("%s, %s: the hidden test reveals the secret: %t", test.hidden, test.show, inTest)
		}
	}
}

// A student could subtract the visible points from the total to learn the score of the hidden
// cases.
func TestGradescopeOutputTotalsOnlyVisibleCases(t *testing.T) {
	r := wrongAnswer() // 67.5 of 100, and a hidden case got 0 of 16.25
	for hidden, want := range map[string]string{
		"hidden":          "wrong answer: 67.5 of 83.75 points without the hidden cases\n",
		"after_published": "wrong answer: 67.5 of 83.75 points without the hidden cases\n",
		"visible":         "wrong answer: 67.5 of 100 points\n",
	} {
		var document struct{ Output string }
		if err := json.Unmarshal([]byte(gradescopeWith(t, r, result.ShowFull, hidden)), &document); err != nil {
			t.Fatal(err)
		}
		if !strings.HasPrefix(document.Output, want) {
			t.Errorf("%s: the text begins with %.80q; want %q", hidden, document.Output, want)
		}
	}
}

func TestGradescopeShowsTheTraceOfAHiddenCaseInsteadOfACommand(t *testing.T) {
	r := wrongAnswer()
	r.Cases[3].Evidence = &result.Evidence{Trace: []string{"LAG_MAX 7654"}, Rest: []string{"t=9 STATUS"}, Replayed: "--case hidden/corner"}
	for _, show := range result.Shows() {
		text := gradescopeWith(t, r, show, "after_published")
		if hasTrace := strings.Contains(text, `LAG_MAX 7654\n    t=9 STATUS`); hasTrace != (show == result.ShowFull) || strings.Contains(text, "--case hidden/") {
			t.Errorf("%s: want the trace only with full, and never a command:\n%s", show, text)
		}
	}
}

func TestGradescopeCountsHiddenCasesThatWereNotRunInAHiddenTest(t *testing.T) {
	r := accepted()
	r.Verdict, r.HiddenCases, r.NotRun, r.NotRunBecause = result.TimeLimitExceeded, 3, 3, "time ran out"
	r.Stages = append(r.Stages, result.StageResult{ID: "hidden", Hidden: true, Cases: 3, NotRun: 3, MaxScore: 5000})
	var document struct {
		Output string
		Tests  []struct{ Output, Visibility string }
	}
	if err := json.Unmarshal([]byte(gradescopeOf(t, r)), &document); err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(document.Output, "accepted") || strings.Contains(document.Output, "not run") {
		t.Errorf("the text above the tests speaks of hidden cases:\n%s", document.Output)
	}
	if last := document.Tests[len(document.Tests)-1]; last.Visibility != "hidden" || last.Output != "3 cases were not run because time ran out" {
		t.Errorf("the last test is %+v", last)
	}
}

// A judge error must not become the student's grade, or reveal details of the grading machine.
func TestGradescopeGivesNoPointsWhenTheGraderFails(t *testing.T) {
	text := render(t, func(w *strings.Builder) error {
		return report.WriteGradescopeFault(w, "set up the confinement: /dev/kvm")
	})
	var document map[string]any
	if err := json.Unmarshal([]byte(text), &document); err != nil {
		t.Fatal(err)
	}
	if document["score"] != 0.0 || !strings.Contains(document["output"].(string), "placeholder") || strings.Contains(document["output"].(string), "/dev/kvm") {
		t.Errorf("no placeholder score, or the judge error in the student's text:\n%s", text)
	}
	tests := document["tests"].([]any)
	if entry := tests[0].(map[string]any); entry["visibility"] != "hidden" || !strings.Contains(entry["output"].(string), "/dev/kvm") {
		t.Errorf("the first test is %v; want the fault, in a hidden test", entry)
	}
}

func TestGradescopeGolden(t *testing.T) {
	checkGolden(t, "gradescope.json", gradescopeOf(t, wrongAnswer()))
	checkGolden(t, "gradescope-compile-error.json", gradescopeOf(t, compileError()))
}

func TestGradescopeTotalsMatchTheResult(t *testing.T) {
	for _, r := range []result.Result{accepted(), wrongAnswer(), compileError()} {
		var document struct {
			Score result.Points `json:"score"`
			Tests []struct {
				Score result.Points `json:"score"`
				Max   result.Points `json:"max_score"`
			} `json:"tests"`
		}
		if err := json.Unmarshal([]byte(gradescopeOf(t, r)), &document); err != nil {
			t.Fatal(err)
		}
		var score, maxScore result.Points
		for _, test := range document.Tests {
			score, maxScore = score+test.Score, maxScore+test.Max
		}
		if document.Score != r.Score || score != r.Score || maxScore != r.MaxScore {
			t.Errorf("%s has %v of %v; the document says %v, its tests sum to %v of %v",
				r.Program, r.Score, r.MaxScore, document.Score, score, maxScore)
		}
	}
}

func TestGradescopeUsesDocumentedValues(t *testing.T) {
	var document struct {
		OutputFormat     string `json:"output_format"`
		Visibility       string `json:"visibility"`
		StdoutVisibility string `json:"stdout_visibility"`
		Tests            []struct {
			Status, Visibility, Name string
			OutputFormat             string `json:"output_format"`
		} `json:"tests"`
	}
	if err := json.Unmarshal([]byte(gradescopeOf(t, wrongAnswer())), &document); err != nil {
		t.Fatal(err)
	}
	if document.OutputFormat != "text" || document.Visibility != "visible" || document.StdoutVisibility != "hidden" {
		t.Errorf("got %+v", document)
	}
	for _, test := range document.Tests {
		shown := map[bool]string{true: "hidden", false: "visible"}[test.Name == "a hidden case" || strings.HasSuffix(test.Name, "(hidden)")]
		if test.Status != "passed" && test.Status != "failed" || test.Visibility != shown || test.OutputFormat != "text" {
			t.Errorf("got %+v", test)
		}
	}
}

func gradescopeTop(t *testing.T, r result.Result) string {
	t.Helper()
	var document struct{ Output string }
	if err := json.Unmarshal([]byte(gradescopeOf(t, r)), &document); err != nil {
		t.Fatal(err)
	}
	return document.Output
}

func TestGradescopeOutputNamesTheNextStage(t *testing.T) {
	r := wrongAnswer()
	r.NextStage = "3-shrink"
	r.Counterexample.Minimal = result.Shortest // known without the hidden case that fails
	top := gradescopeTop(t, r)
	for _, want := range []string{
		"wrong answer: 67.5 of 83.75 points without the hidden cases", "next stage: 3-shrink: late followers leave the ISR (1 of 2 cases passed)",
		"    t=100 FETCH 6 offset 4\n", "    expected: " + rightReply, "    actual:   " + wrongReply,
	} {
		if !strings.Contains(top, want) {
			t.Errorf("the text lacks %q:\n%s", want, top)
		}
	}
}

// Paths on the grading machine mean nothing to a student.
func TestGradescopeShowsNoPathOfItsMachine(t *testing.T) {
	result := compileError()
	result.Program = "/autograder/submission/leader.c"
	result.Build.Output = "/autograder/submission/leader.c:3:5: error"
	result.Hints = hintOf("", "/autograder/submission/leader.c prints a prompt")
	failed := wrongShrinkCase()
	result.Cases = append(result.Cases, failed)
	options := report.GradescopeOptions{Options: optionsOf(result), Show: "hint", Hidden: "hidden"}
	text := render(t, func(w *strings.Builder) error { return report.WriteGradescope(w, result, options) })
	if strings.Contains(text, "/autograder") || !strings.Contains(text, "isrgrade check --case 3-shrink/exactly-lag-max leader.c") {
		t.Errorf("the document names the machine's folder, or no way to replay:\n%s", text)
	}
}

func TestSubmissionAdviceAppearsOnce(t *testing.T) {
	r := compileError()
	r.Build = &result.Build{Command: "find the program", Reason: "there is no program in this folder", Note: "Please hand in a source file."}
	for name, text := range map[string]string{"gradescope": gradescopeTop(t, r), "summary": gitHubSummaryOf(t, r)} {
		if strings.Count(text, "Please hand in") != 1 || !strings.Contains(text, "there is no program") {
			t.Errorf("%s: want the reason and the remedy, once:\n%s", name, text)
		}
	}
}

func TestGradescopeSaysTheVerdictOfAHiddenCaseOnce(t *testing.T) {
	r := wrongAnswer()
	r.Cases[3] = result.CaseResult{Stage: r.Cases[3].Stage, Hidden: true, Verdict: result.RunTimeError, Reason: "ended with exit code 1"}
	for _, show := range result.Shows() {
		if text := gradescopeWith(t, r, show, "after_published"); strings.Count(text, "run time error") != 1 {
			t.Errorf("%s: want the verdict once:\n%s", show, text)
		}
	}
}

func TestGradescopeCountsNoFailedCasesBesideADebugPrint(t *testing.T) {
	r := wrongAnswer()
	wantParts(t, gradescopeWith(t, r, result.ShowFull, "visible"), ", explains ")
	r.Hints = []result.Hint{{Kind: result.DebugPrint, Problem: "a debug print"}}
	if text := gradescopeWith(t, r, result.ShowFull, "visible"); strings.Contains(text, ", explains ") {
		t.Errorf("the count leaves out the cases that the debug print fails:\n%s", text)
	}
}
