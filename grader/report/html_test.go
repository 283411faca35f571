package report_test

import (
	"io"
	"strings"
	"testing"

	"isrgrade/cases"
	lesson "isrgrade/cases/isr"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/classpage"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func htmlOf(t *testing.T, r result.Result) string {
	return render(t, func(w *strings.Builder) error { return writeHTML(w, r) })
}

func indexOf(t *testing.T, results ...result.Result) string {
	var class []summary.Summary
	for _, result := range results {
		class = append(class, summary.Of(assessed(result)))
	}
	return render(t, func(w *strings.Builder) error {
		return classpage.Write(w, attention.Index{Title: "A class", Summaries: class, Page: studentPath})
	})
}

func TestPagesGolden(t *testing.T) {
	checkGolden(t, "student.html", htmlOf(t, wrongAnswer()))
	checkGolden(t, "index.html", indexOf(t, accepted(), wrongAnswer(), compileError()))
}

func TestPagesNameTheExercise(t *testing.T) {
	if text := htmlOf(t, accepted()); !strings.Contains(text, "Exercise: the leader of one Kafka partition") {
		t.Error("a student's page does not name it")
	}
	if text := indexOf(t, accepted()); !strings.Contains(text, "Exercise: <code>isr</code>") {
		t.Error("the page of a class does not name it")
	}
}

func TestThePageOfAProgramThatDoesNotCompileListsNoCases(t *testing.T) {
	r := compileError()
	r.Cases = []result.CaseResult{{Name: "1-log/first", Stage: "1-log", Verdict: result.CompileFailed, MaxScore: 2000}}
	if text := htmlOf(t, r); strings.Contains(text, "1-log/first") || !strings.Contains(text, "does not compile") {
		t.Error("the page lists cases that were not run, or not why")
	}
}

// The error message appears only with the case that crashed, and in a page's summary.
func TestEachReportQuotesACrashOnce(t *testing.T) {
	result := crashed()
	result.Hints = append(result.Hints, hintOf("", "1-log/empty-log: nothing was printed")...)
	for format, text := range map[string]string{"HTML": htmlOf(t, result), "Gradescope": gradescopeOf(t, result)} {
		if strings.Count(withoutSummaryError(text), "NameError") != 1 || !strings.Contains(text, "nothing was printed") {
			t.Errorf("%s: want the error message once, and the other hint:\n%s", format, text)
		}
	}
}

func TestPageShowsTheResidual(t *testing.T) {
	result := withResidual()
	result.PrintsTheSame, result.NotBegun = [][]string{{"hw-not-on-shrink", "hw-not-on-append"}}, []string{"5-rejoin", "7-min-isr"}
	text := htmlOf(t, result)
	wantParts(t, text, "The program prints a wrong ISR", "broker 6 leaves the ISR")
	if strings.Contains(text, "hw-not-on-shrink") {
		t.Error("the page has what only --verbose has")
	}
	wantParts(t, textOf(t, result, report.TextOptions{Verbose: true}), "ISR is wrong in 1 of the 2 unexplained cases", "It could also be hw-not-on-shrink and hw-not-on-append", "5-rejoin, 7-min-isr")
}

func TestPagesNeedNoOtherFileAndNoNetwork(t *testing.T) {
	for name, text := range map[string]string{"student": htmlOf(t, wrongAnswer()), "index": indexOf(t, accepted())} {
		for _, reference := range []string{"src=", "url(", "@import", "<link", "http://", "https://"} {
			if strings.Contains(text, reference) {
				t.Errorf("the page of a %s contains %q", name, reference)
			}
		}
		if !strings.Contains(text, "default-src &#39;none&#39;") {
			t.Errorf("the %s page has no restrictive content security policy", name)
		}
	}
	if strings.Contains(htmlOf(t, wrongAnswer()), "<script") {
		t.Error("a student's page needs a script")
	}
}

func TestStudentPageDrawsTheFirstFailureWithoutACounterexample(t *testing.T) {
	result := wrongAnswer()
	result.Counterexample = nil
	if text := htmlOf(t, result); !strings.Contains(text, "The picture of this trace") || !strings.Contains(text, "says: out") {
		t.Error("the first failing case is not drawn")
	}
	result.Cases[1].Evidence = nil
	if strings.Contains(htmlOf(t, result), "The picture of") {
		t.Error("something is drawn without a trace")
	}
}

func TestStudentPageHasWhatTheClassTableLeavesOut(t *testing.T) {
	r := accepted()
	r.Language, r.GradedFile = "Go", "src/leader.go"
	r.Program = "in hospital" // and so the roster's words about lateness, which no student sees; see assessed
	r.Cases = []result.CaseResult{
		{Name: "first", Verdict: result.Accepted, CPUMS: 30, PeakRSSKB: 2048},
		{Name: "second", Verdict: result.Accepted, CPUMS: 12, PeakRSSKB: 1024},
		{Name: "third", Verdict: result.Accepted, CPUMS: 700, PeakRSSKB: 9216, Hidden: true},
	}
	all := [2]string{"742 ms", "≥ 9.0 MiB"}
	public := [2]string{"42 ms, without the hidden cases", "≥ 2.0 MiB, without the hidden cases"}
	for show, used := range map[result.Show][2]string{result.ShowFull: all, result.ShowActual: all, result.ShowHint: public, result.ShowNone: public} {
		text := htmlOf(t, result.Conceal(r, show))
		for name, value := range map[string]string{
			"Language": "Go", "Graded file": "src/leader.go", "Late": "yes",
			"Total CPU time": used[0], "Peak memory": used[1],
		} {
			if !strings.Contains(text, "<dt>"+name+"</dt><dd><code>"+value+"</code>") {
				t.Errorf("show %v: the page does not give %q as %q", show, name, value)
			}
		}
	}
	if strings.Contains(htmlOf(t, compileError()), "Total CPU time") {
		t.Error("a program that did not run has a CPU time")
	}
}

func TestIndexOfAnEmptyClass(t *testing.T) {
	if text := indexOf(t); !strings.Contains(text, "</html>") {
		t.Error("the page is cut off")
	}
}

func TestEveryFormatSaysHowManyHiddenCasesThereAre(t *testing.T) {
	result := wrongAnswer()
	result.HiddenCases = 4711
	for name, format := range formats {
		if name == "line" || name == "github outputs" {
			continue // machine-readable values that accompany a report
		}
		if name == "classroom50" {
			continue // the platform's schema has no field for it
		}
		if name == "csv" || name == "index" {
			continue // checked below, with this test's own columns and titles
		}
		if text := render(t, func(w *strings.Builder) error { return format.write(w, result) }); !strings.Contains(text, "4711") {
			t.Errorf("%s does not say it", name)
		}
	}
	for name, text := range map[string]string{"csv": csvOf(t, result), "index": indexOf(t, result)} {
		if !strings.Contains(text, "4711") {
			t.Errorf("%s does not say it", name)
		}
	}
}

func TestReportsRevealNoMoreOfAHiddenCaseThanTheResult(t *testing.T) {
	result := wrongAnswer()
	result.Counterexample = nil
	for i := range result.Cases {
		if result.Cases[i].Evidence != nil {
			result.Cases[i] = result.Cases[3] // hidden, everything blanked
		}
	}
	for name, format := range formats {
		text := render(t, func(w *strings.Builder) error { return format.write(w, result) })
		for _, secret := range []string{"exactly-lag-max", "t=600", rightReply, "LAG_MAX 500"} {
			if strings.Contains(text, secret) {
				t.Errorf("%s reveals %q", name, secret)
			}
		}
	}
}

func TestPagesReturnWriteErrors(t *testing.T) {
	for name, format := range formats {
		if err := format.write(brokenWriter{}, wrongAnswer()); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}

func BenchmarkIndexOfTenThousand(b *testing.B) {
	class := syntheticClass(10_000)
	for b.Loop() {
		index := attention.Index{Title: "A class", Summaries: class, Page: studentPath}
		if err := classpage.Write(io.Discard, index); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkStudentPage(b *testing.B) {
	for b.Loop() {
		if err := writeHTML(io.Discard, wrongAnswer()); err != nil {
			b.Fatal(err)
		}
	}
}

// writeHTML writes a student's page for the lesson's track.
func writeHTML(w io.Writer, r result.Result) error {
	options := pages.PageOptionsOf(assessed(r))
	options.Options = optionsOf(r)
	return report.NewPageWriter(lessonTrack)(w, r, options)
}

func lessonTrack(string) (cases.Track, bool) { return lesson.Track(), true }

// With a site, the counterexample links to its playground with the mistakes enabled. Without one,
// the page does not mention the playground.
func TestCounterexampleLeadsIntoThePlayground(t *testing.T) {
	result := resultWithMistake(t, "hw-over-all-replicas", workedTrace)
	if result.Counterexample == nil {
		t.Fatal("the fixture has no counterexample")
	}
	if text := htmlOf(t, result); strings.Contains(text, "playground") || strings.Contains(text, "play.html") {
		t.Error("without a site the page mentions a playground")
	}
	options := report.PageOptions{Site: "https://example.edu/replication"}
	text := render(t, func(w *strings.Builder) error { return report.NewPageWriter(lessonTrack)(w, result, options) })
	want := `href="https://example.edu/replication/play.html#track=isr&amp;mistakes=hw-over-all-replicas&amp;trace=LAG_MAX`
	if !strings.Contains(text, want) {
		t.Errorf("the page has no link %s", want)
	}
}

func TestReportsMentionTheDiagnosisDeadline(t *testing.T) {
	const message = "the search for the mistake ran out of time"
	for format, of := range map[string]func(result.Result) string{
		"text": func(r result.Result) string {
			return strings.Join(strings.Fields(textOf(t, r, report.TextOptions{})), " ")
		},
		"HTML": func(r result.Result) string { return htmlOf(t, r) },
		"CSV":  func(r result.Result) string { return csvOf(t, r) },
	} {
		r := wrongAnswer()
		if strings.Contains(of(r), message) {
			t.Errorf("%s: the deadline is mentioned although it was not reached", format)
		}
		r.EndedByClock = true
		if !strings.Contains(of(r), message) {
			t.Errorf("%s: the deadline is not mentioned", format)
		}
	}
}

func TestNamelessCasesShareARow(t *testing.T) {
	r := wrongAnswer()
	r.Cases = []result.CaseResult{
		{Hidden: true, Verdict: result.Accepted, Score: 100, MaxScore: 100}, {Hidden: true, Verdict: result.WrongAnswer, MaxScore: 200},
	}
	wantParts(t, htmlOf(t, r), "<code>2 hidden cases</code>", "wrong answer: 1", ">1 of 3<")
}
