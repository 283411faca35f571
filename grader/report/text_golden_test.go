package report_test

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// The golden files have no colour, because the tests do not write to a terminal.
func TestTextGolden(t *testing.T) {
	for name, result := range map[string]result.Result{
		"accepted":         accepted(),
		"wrong-answer":     wrongAnswer(),
		"compile-error":    compileError(),
		"likely":           likely(),
		"time-limit":       outOfTime(),
		"flaky":            flaky(),
		"unfinished":       unfinished(),
		"nothing-known":    nothingKnown(),
		"strict-fail-fast": stopped(),
		"remaining":        withResidual(),
		"crash":            crashed(),
	} {
		t.Run(name, func(t *testing.T) {
			checkGolden(t, "text-"+name+".golden", textOf(t, result, report.TextOptions{
				Praise: "In them, each ISR and each high watermark was right.",
			}))
		})
	}
	t.Run("verbose", func(t *testing.T) {
		checkGolden(t, "text-verbose.golden", textOf(t, wrongAnswer(), report.TextOptions{Verbose: true}))
	})
}

func textOf(t *testing.T, r result.Result, options report.TextOptions) string {
	t.Helper()
	options.Command = optionsOf(r).Command
	return render(t, func(w *strings.Builder) error { return report.WriteText(w, r, options) })
}

// likely returns the result of a program that crashes in some cases, so that no claim is certain.
func likely() result.Result {
	result := wrongAnswer()
	result.Counterexample = nil
	result.Mistakes[0].Certain = false
	result.Hints = hintOf("6-high-watermark/jumps", "the program's last words on standard error were: KeyError: 'HW'")
	return result
}

// unfinished returns the result of a program with a mistake and missing later stages.
func unfinished() result.Result {
	result := likely()
	result.Hints = nil
	result.NotBegun = []string{"5-rejoin", "7-min-isr"}
	return result
}

// withResidual returns the result of a program with named mistakes and an unexplained fault.
func withResidual() result.Result {
	r := wrongAnswer()
	r.Mistakes[0].Certain = false
	smallest := *r.Counterexample
	smallest.Mistake, r.Counterexample = r.Mistakes[0].ID, &smallest
	r.Mistakes = append(r.Mistakes, result.Claim{ID: "hw-decreases", Title: "the program moves the HW backwards", Explains: 1, Of: 2})
	r.Explained = &result.Explained{Cases: 4, Of: 6}
	r.Likeness = []string{"late-by-half-more"}
	r.Remaining = &result.Residual{
		Cases: 2, Field: "ISR", Times: 1, Direction: "too many", After: "FETCH",
		Counterexample: &result.Counterexample{
			Trace: "LAG_MAX 100\nMIN_ISR 1\nREPLICAS 5 6\nt=101 STATUS\n> t=101 LEO=0 HW=0 ISR=5 WRITES=OK\n", Commands: 1, Minimal: result.OneMinimal,
			Line: 1, Command: "t=101 STATUS", Field: "ISR", Verdict: result.WrongAnswer,
			Expected: []string{"t=101 LEO=0 HW=0 ISR=5 WRITES=OK"}, Actual: []string{"t=101 LEO=0 HW=0 ISR=5,6 WRITES=OK"},
			Reasoning: []string{"t=101 STATUS", "  101 - 0 = 101 > 100: broker 6 leaves the ISR"},
		},
	}
	return r
}

func outOfTime() result.Result {
	r := wrongAnswer()
	r.Verdict, r.Mistakes, r.Counterexample = result.TimeLimitExceeded, nil, nil
	r.Cases[3].Verdict = result.TimeLimitExceeded
	c := &r.Cases[1]
	c.Verdict = result.TimeLimitExceeded
	c.Reason = "still running after 10.00 s (limit 10.00 s), having used 0.02 s of CPU"
	c.Actual, c.Field = "", "missing line"
	c.Evidence.Actual, c.Evidence.Diff = nil, nil
	return r
}

func flaky() result.Result {
	r := likely()
	r.Flaky = &result.Flaky{Case: "3-shrink/exactly-lag-max", First: []string{wrongReply}, Second: []string{rightReply}}
	return r
}

func nothingKnown() result.Result {
	result := wrongAnswer()
	result.Mistakes = nil
	return result
}

// stopped returns a result that --fail-fast ended, with a leniency that --strict refused.
func stopped() result.Result {
	result := nothingKnown()
	result.Counterexample = nil
	result.NotRun, result.NotRunBecause = 61, "of the first failure (--fail-fast)"
	result.NextStage = "3-shrink"
	result.Stages[1].Title = "late followers leave the ISR"
	result.Cases[1].Actual, result.Cases[1].Field = rightReply+" ", "format"
	result.Leniencies = []string{"lines end with blanks"}
	return result
}

// crashed returns the result of a program that fails one stage and crashes in a later one.
func crashed() result.Result {
	r := nothingKnown()
	crash := r.Cases[1]
	crash.Name, crash.Verdict, crash.Reason = "6-high-watermark/jumps", result.RunTimeError, "ended with exit code 1"
	crash.Evidence = &result.Evidence{Trace: []string{"t=600 STATUS"}, Stderr: []string{"NameError: name 'hw' is not defined"}}
	r.Cases, r.NextStage = append(r.Cases, crash), "3-shrink"
	r.Hints = hintOf(crash.Name, "the program's last words on standard error were: NameError: name 'hw' is not defined")
	r.Hints[0].Quote = crash.Evidence.Stderr[0]
	return r
}

func TestCrashIsShownFirstWithoutRules(t *testing.T) {
	text := textOf(t, crashed(), report.TextOptions{})
	found := strings.Contains(text, "NameError: name 'hw' is not defined")
	if !found || !strings.Contains(text, "Fix first: the program crashes") {
		t.Errorf("the crash is not the first thing to fix:\n%s", text)
	}
	if strings.Count(withoutSummaryError(text), "NameError") > 1 {
		t.Errorf("the error message appears twice:\n%s", text)
	}
	for _, rule := range []string{"in sync", "caught up", "ISR =", "expected"} {
		if strings.Contains(text, rule) {
			t.Errorf("%q appears in the report of a crash:\n%s", rule, text)
		}
	}
}

// A crash is shown even if a mistake was found, because it must be fixed first.
func TestACrashIsShownBesideANamedMistake(t *testing.T) {
	result := withResidual()
	crash := crashed()
	result.Cases = append(result.Cases, crash.Cases[len(crash.Cases)-1])
	result.Hints = append(crash.Hints, hintOf("", "1-log/empty-log: nothing was printed")...)
	for _, options := range []report.TextOptions{{}, {Verbose: true}} {
		text := textOf(t, result, options)
		if !strings.Contains(text, "6-high-watermark/jumps: ") || strings.Count(withoutSummaryError(text),
			"NameError") != 1 || !strings.Contains(text, "nothing was printed") {
			t.Errorf("want the crash with its error message once, and the other hint:\n%s", text)
		}
	}
}

// If the mistake is only likely, a reduced trace may show another fault, such as a crash.
func TestATraceIsSaidToShowAMistakeOnlyIfItDoes(t *testing.T) {
	for _, row := range []struct {
		certain bool
		minimal string
		shows   bool
	}{
		{true, result.OneMinimal, true}, // nothing else goes wrong
		{true, result.Shortest, true},
		{false, result.Shortest, true}, // searched for the mistake
		{false, result.OneMinimal, false},
		{false, result.Reduced, false},
	} {
		result := withResidual()
		smallest := *result.Counterexample
		result.Mistakes, result.Counterexample = slices.Clone(result.Mistakes[:1]), &smallest
		smallest.Mistake = ""
		result.Mistakes[0].Certain, smallest.Minimal = row.certain, row.minimal
		if shows := strings.Contains(sectionOf(textOf(t, result, report.TextOptions{}), "shrink-at-limit"), "REPLICAS"); shows != row.shows {
			t.Errorf("certain %v, %s: said to show it is %v", row.certain, row.minimal, shows)
		}
	}
}

func TestTraceAppearsUnderItsMistake(t *testing.T) {
	for _, id := range []string{"shrink-at-limit", "hw-decreases"} {
		result := withResidual()
		result.Counterexample.Mistake = id
		if section := sectionOf(textOf(t, result, report.TextOptions{Verbose: true}), id); !strings.Contains(section, "REPLICAS") {
			t.Errorf("%s lacks its trace:\n%s", id, section)
		}
	}
}

func TestCrashHintAccompaniesStderr(t *testing.T) {
	result := crashed()
	result.Hints = append(result.Hints,
		hintOf("", "1-log/empty-log: the program reads the arguments of its command line")...)
	text := textOf(t, result, report.TextOptions{})
	if !strings.Contains(text, "reads the arguments") || strings.Count(withoutSummaryError(text), "NameError") > 1 {
		t.Errorf("want the hint about arguments, and the error message once:\n%s", text)
	}
}

// Consecutive passed or skipped stages share a row, so that a report of one mistake fits a small
// terminal.
func TestPassedOrSkippedStagesShareARow(t *testing.T) {
	r, one := nothingKnown(), wrongAnswer()
	row := func(id string, passed, cases, notRun int) result.StageResult {
		return result.StageResult{ID: id, Score: result.Points(100 * passed), MaxScore: result.Points(100 * cases), Passed: passed, Cases: cases, NotRun: notRun}
	}
	r.Stages = []result.StageResult{
		row("1-log", 2, 2, 0), row("2-fetch", 3, 3, 0), row("3-shrink", 1, 4, 0), row("4-caught-up", 0, 5, 0), row("5-rejoin", 6, 6, 0), row("6-high-watermark", 0, 7, 7), row("7-min-isr", 0, 8, 8),
	}
	one.Stages = r.Stages
	for _, row := range []struct {
		result  *result.Result
		options report.TextOptions
		rows    []string
	}{
		{&one, report.TextOptions{}, []string{"1-log to 2-fetch", "3-shrink", "4-caught-up", "5-rejoin", "6-high-watermark to 7-min-isr"}},
		{&r, report.TextOptions{}, []string{"1-log to 2-fetch", "3-shrink", "4-caught-up", "5-rejoin", "6-high-watermark to 7-min-isr"}},
		{&r, report.TextOptions{Verbose: true}, []string{"1-log", "2-fetch", "3-shrink", "4-caught-up", "5-rejoin", "6-high-watermark", "7-min-isr"}},
	} {
		var got []string
		for line := range strings.Lines(textOf(t, *row.result, row.options)) {
			if id, _, isRow := strings.Cut(line, " ["); isRow {
				got = append(got, strings.TrimSpace(id))
			}
		}
		if !slices.Equal(got, row.rows) {
			t.Errorf("%+v: rows %q, want %q", row.options, got, row.rows)
		}
	}
	text := textOf(t, r, report.TextOptions{})
	for _, sum := range []string{"5 of 5      5 of 5 cases", "0 of 15     not run"} { // of two and three cases; of seven and eight
		if !strings.Contains(text, sum) {
			t.Errorf("no row says %q:\n%s", sum, text)
		}
	}
}

func TestAResemblanceIsNotPrinted(t *testing.T) {
	result := withResidual()
	result.Likeness = []string{"late-by-half-more", "early-rejoin", "hw-over-all-replicas"}
	for _, verbose := range []bool{false, true} {
		shown := strings.Contains(textOf(t, result, report.TextOptions{Verbose: verbose}), "hw-over-all-replicas")
		if shown {
			t.Errorf("verbose %v: third likeness shown: %v", verbose, shown)
		}
	}
}

// A case that the named mistakes explain would be a misleading example of the residual.
func TestResidualShowsOnlyItsOwnExample(t *testing.T) {
	r := withResidual()
	r.Remaining.Counterexample = nil
	failed := slices.IndexFunc(r.Cases, func(c result.CaseResult) bool { return c.Evidence != nil })
	name := r.Cases[failed].Name
	for _, example := range []string{"", name} {
		r.Remaining.Example = example
		if shown := strings.Contains(sectionOf(textOf(t, r, report.TextOptions{Verbose: true}), "prints a wrong"), " "+name+": "); shown != (example != "") {
			t.Errorf("example %q: %s is shown: %v", example, name, shown)
		}
	}
}

// The residual's trace may also be the result's overall counterexample.
func TestOneTraceIsNotShownTwice(t *testing.T) {
	result := withResidual()
	result.Cases[1].Evidence = nil
	header, verbose := "REPLICAS", report.TextOptions{Verbose: true} // the header occurs once per trace
	if both := strings.Count(textOf(t, result, verbose), header); both != 2 {
		t.Fatalf("%d traces are shown, want the mistake's and the residual's", both)
	}
	same := *result.Remaining.Counterexample
	result.Counterexample = &same
	if shown := strings.Count(textOf(t, result, verbose), header); shown != 1 {
		t.Errorf("the text shows it %d times", shown)
	}
	if shown := strings.Count(htmlOf(t, result), "<li>"+header); shown != 1 {
		t.Errorf("the page shows it %d times", shown)
	}
}

func withoutSummaryError(text string) string {
	return strings.Replace(text, "Fix first: the program crashes: NameError", "", 1)
}
