package report_test

import (
	"regexp"
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// This file checks that the pages agree with the run.

const (
	crashInput = "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\nt=0 STATUS\nt=10 FETCH 6 offset 0\nt=20 STATUS\n"
	firstReply = "t=0 LEO=0 HW=0 ISR=5,6 WRITES=OK"
	lastReply  = "t=20 LEO=0 HW=0 ISR=5,6 WRITES=OK"
)

// crashAt returns the result of a program that crashes on crashInput.
func crashAt(step int, printed ...string) result.Result {
	r := result.Result{Track: "isr", Verdict: result.RunTimeError, MaxScore: 100}
	evidence := &result.Evidence{Trace: strings.Split(strings.TrimSpace(crashInput), "\n")}
	r.Cases = []result.CaseResult{{Name: "a", Verdict: result.RunTimeError, Line: len(printed) + 1, Evidence: evidence}}
	r.Crash = &result.Crash{Case: "a", Counterexample: &result.Counterexample{
		Trace: crashInput, Commands: 3, Verdict: result.RunTimeError, Line: len(printed) + 1, CrashStep: step,
		Expected: []string{firstReply, lastReply}, Actual: printed,
	}}
	return r
}

// marksOf returns the signs in the picture's row of replies, followed by the input's highlighted command.
func marksOf(page string) (marks string) {
	for _, pattern := range []string{`<text class="point [^>]*>(.)<`, `<li class="last">([^<]*)`} {
		for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(page, -1) {
			marks += match[1]
		}
	}
	return marks
}

func TestAPictureTicksOnlyRightRepliesAndMarksTheCrash(t *testing.T) {
	unreduced := crashAt(0, firstReply)
	unreduced.Crash = nil
	for situation, row := range map[string]struct {
		result result.Result
		want   string
	}{
		"a crash at the FETCH":        {crashAt(2, firstReply), "✓✗·t=10 FETCH 6 offset 0"},
		"it loses buffered output":    {crashAt(2), "·✗·t=10 FETCH 6 offset 0"},
		"it follows a wrong reply":    {crashAt(2, "t=0 LEO=9"), "·✗·t=10 FETCH 6 offset 0"},
		"a crash at the last STATUS":  {crashAt(3, firstReply), "✓✗t=20 STATUS"},
		"a crash at an unknown place": {crashAt(0, firstReply), "✓·"},
		"a crash in a whole case":     {unreduced, "✓·"},
	} {
		if got := marksOf(htmlOf(t, row.result)); got != row.want {
			t.Errorf("%s: the marks are %q, want %q", situation, got, row.want)
		}
	}
}

func TestALinkSaysThatItOmitsExtraLines(t *testing.T) {
	omits := func(r result.Result) bool {
		options := report.PageOptions{Site: "https://example.edu"}
		write := func(w *strings.Builder) error { return report.NewPageWriter(lessonTrack)(w, r, options) }
		return strings.Contains(render(t, write), "extra=omitted")
	}
	r := resultWithMistake(t, "hw-over-all-replicas", workedTrace)
	if omits(r) {
		t.Error("the link of a program without a debug print says so")
	}
	r.Hints = result.HintList{{Kind: result.DebugPrint, Problem: "there is a debug print"}}
	if !omits(r) {
		t.Error("the link of a program with a debug print does not say so")
	}
	r.Counterexample.Actual = append(r.Counterexample.Actual, "debug")
	if omits(r) {
		t.Error("a link that has the debug print says so")
	}
}

func TestThePageOfAHandedInProgramHasACommandToTry(t *testing.T) {
	r := crashAt(2)
	r.ByHand = &result.ShellCommands{Run: []string{"node", "leader.js"}}
	wantParts(t, htmlOf(t, r), "Try it yourself, in the program’s folder", "| node leader.js")
}

// withDebugPrint returns the concealed result of a program that has only a debug print in its visible stage. It also
// breaks a rule in one of two hidden cases.
func withDebugPrint(penalty *result.Points) result.Result {
	r := result.Result{Track: "isr", Verdict: result.WrongAnswer, MaxScore: 10000, HiddenCases: 2,
		ScoreIfFixed: new(result.Points(8000)),
		Stages:       []result.StageResult{{ID: "1-log", MaxScore: 6000, Cases: 2}, {ID: "hidden", MaxScore: 4000, Cases: 2}},
		Cases: []result.CaseResult{
			{Name: "1-log/a", Stage: "1-log", MaxScore: 3000, PassesIfFixed: true},
			{Name: "1-log/all-rules-1", Stage: "1-log", MaxScore: 3000, PassesIfFixed: true},
			{Stage: "hidden", Hidden: true, MaxScore: 2000, PassesIfFixed: true},
			{Stage: "hidden", Hidden: true, MaxScore: 2000},
		}}
	for i := range r.Cases {
		r.Cases[i].Verdict = result.WrongAnswer
	}
	return result.Conceal(r.WithOutputPenalty(penalty), result.ShowHint)
}

func TestAFaultOfOutputDoesNotEmptyTheStages(t *testing.T) {
	limited, unlimited := withDebugPrint(new(result.Points(1000))), withDebugPrint(nil)
	const cells = `</td><td class="h3" data-label="1-log">60</td><td class="h2" data-label="hidden">20</td>`
	page := indexOf(t, limited, unlimited)
	wantParts(t, page, ">70 <span>late</span> <span>10 lost to output</span>"+cells,
		">0 <span>late</span> <span>80 lost to output</span>"+cells)
	if none := regexp.MustCompile(`<title>none: [^0]`); none.MatchString(page) {
		t.Error("the chart counts a stage as empty")
	}
	wantParts(t, page, "In results.csv, a stage has only the points of its passed cases")
}

// A student is shown the points without faults of output only if the score follows from them.
func TestEveryTableOfAStudentHasTheSamePoints(t *testing.T) {
	for situation, row := range map[string]struct {
		penalty         *result.Points
		visible, hidden string
		hasNote         bool
	}{
		"the limit raises the score": {new(result.Points(1000)), "60", "20", true},
		"the faults cost less":       {new(result.Points(9000)), "0", "0", false},
		"there is no limit":          {nil, "0", "0", false},
	} {
		r := withDebugPrint(row.penalty)
		summary := render(t, func(w *strings.Builder) error { return report.WriteGitHubSummary(w, r, optionsOf(r)) })
		for format, written := range map[string]string{
			"terminal": textOf(t, r, report.TextOptions{}), "page": htmlOf(t, r), "GitHub summary": summary,
		} {
			text := regexp.MustCompile(`<[^>]*>`).ReplaceAllString(written, " ")
			table := regexp.MustCompile(`(?s) ` + row.visible + ` +(of )?60 .* ` + row.hidden + ` +(of )?40 `)
			if !table.MatchString(text) {
				t.Errorf("%s: the %s lacks %s of 60 and %s of 40", situation, format, row.visible, row.hidden)
			}
			for _, part := range []string{"points ignore faults of output", "= 70 points"} {
				if strings.Contains(text, part) != row.hasNote {
					t.Errorf("%s: the %s has %q: %v", situation, format, part, !row.hasNote)
				}
			}
		}
	}
}

func TestASummaryShowsQuotedTextAsCode(t *testing.T) {
	r := crashAt(2)
	r.Crash.Counterexample.Stderr = []string{"ValueError: `x` is odd"}
	wantParts(t, htmlOf(t, r), "<bdi>Fix first: the program crashes: ValueError: <code>x</code> is odd")
}

func TestThePageOfAMissingStudentHasWholeSentences(t *testing.T) {
	r := result.Result{Track: "isr", Verdict: result.NoSubmission, HiddenCases: 2, Build: &result.Build{}}
	wantParts(t, htmlOf(t, r), ">The assignment has 2 hidden cases.<")
}
