package report_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// sectionOf returns the first paragraph of a text report whose first line has the given words.
func sectionOf(text, words string) string {
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		if heading, _, _ := strings.Cut(paragraph, "\n"); strings.Contains(heading, words) {
			return paragraph + "\n"
		}
	}
	return ""
}

// twoFaults returns a result with a confirmed line for its second mistake.
func twoFaults() result.Result {
	r := withResidual()
	r.Mistakes[0].Certain, r.Mistakes[1].Certain, r.Explained = true, true, nil
	r.Mistakes[1].Does, r.Mistakes[1].Hint = "The HW falls.", "Keep the larger one."
	r.Mistakes[1].Counterexample, r.Remaining = r.Remaining.Counterexample, nil
	r.Mistakes[1].Counterexample.Stderr = []string{"my debug line"}
	r.Mistakes[0].Stage, r.Mistakes[1].Stage = "3-shrink", "2-fetch"
	r.PrintsTheSame = [][]string{{"another-mistake"}}
	r.Locations = []result.Location{
		{File: "main.py", Line: 47, Evidence: result.EvidenceEdit, Source: "hw = low", Fault: "hw-decreases"},
		{File: "main.py", Line: 3, Evidence: result.EvidenceWarning, Source: "unused = 1", Message: "unused",
			Fault: "hw-decreases"},
	}
	return r
}

func TestItemsAreGroupedByFaultInTheOrderOfTheStages(t *testing.T) {
	text := textOf(t, twoFaults(), report.TextOptions{})
	wantParts(t, sectionOf(text, "hw-decreases"), "47 | hw = low", "3 | unused = 1", "hint      Keep", "my debug line")
	wantParts(t, sectionOf(text, "Summary"), "Fix later", "(shrink-at-limit)")
	wantParts(t, sectionOf(textOf(t, twoFaults(), report.TextOptions{Verbose: true}), "shrink-at-limit"), "hint  ")
	wantParts(t, sectionOf(text, "Summary"), "67.5 of 100 points", "(hw-decreases)", "Where it is wrong: main.py:47", "Where to look: main.py:3")
	if strings.Index(text, "hw-decreases") > strings.Index(text, "shrink-at-limit") || strings.Count(text, " | ") != 2 || strings.Contains(text, "another-mistake") {
		t.Errorf("want the fault of the earlier stage first, each line once, and no other cause:\n%s", text)
	}
	page := htmlOf(t, twoFaults())
	if wantParts(t, page, "47 | hw = low", "my debug line", "main.py:47"); strings.Index(page, "Keep the larger") > strings.Index(page, "shrink-at-limit") {
		t.Error("the page has the findings in another order")
	}
}

func TestAMistakeThatIsNotShownIsOnlyCounted(t *testing.T) {
	result := twoFaults()
	result.Mistakes[1].Shown, result.Mistakes[1].Counterexample = new(false), nil
	text := textOf(t, result, report.TextOptions{Verbose: true})
	wantParts(t, text, "1 known mistake that fits")
	ids := strings.Join(mistakeIDsOf(summary.Of(assessed(result))), " ")
	for _, written := range []string{text, htmlOf(t, result), ids} {
		if strings.Contains(written, "hw-decreases") || !strings.Contains(written, "shrink-at-limit") {
			t.Errorf("want only the mistake that is shown:\n%s", written)
		}
	}
}

func mistakeIDsOf(summary summary.Summary) (ids []string) {
	for _, mistake := range summary.Mistakes {
		ids = append(ids, mistake.ID)
	}
	return ids
}

func TestUnfinishedProgramGetsOneStep(t *testing.T) {
	r := crashed()
	r.Cases[len(r.Cases)-1].Stage = "6-high-watermark"
	r.NotBegun = []string{"3-shrink", "5-rejoin"}
	r.Step = &result.Step{Stage: "3-shrink", Title: "late followers leave", Rule: "A late follower leaves.", Counterexample: r.Counterexample}
	text := textOf(t, r, report.TextOptions{})
	wantParts(t, text, "Next: stage 3-shrink", "A late follower leaves.", "1 stage is complete. Next: 3-shrink")
	if strings.Count(text, "REPLICAS") != 1 || strings.Contains(text, "NameError") || strings.Count(text, "5-rejoin") != 1 {
		t.Errorf("want one trace, and one entry for the later stages:\n%s", text)
	}
	wantParts(t, textOf(t, r, report.TextOptions{Verbose: true}), "\nFor later: 5-rejoin missing or not working yet")

	r.Locations = []result.Location{{File: "main.py", Line: 29, Evidence: result.EvidenceEdit, Fault: result.FaultStep}}
	text = textOf(t, r, report.TextOptions{})
	if wantParts(t, sectionOf(text, "Summary"), "Fix first: ", "main.py:29"); strings.Contains(text, "Next: ") {
		t.Errorf("a stage in which an edit makes every case pass is to be written:\n%s", text)
	}
}

func TestReportEndsWithAShortSummaryAndOmitsPraiseIfThereAreRisks(t *testing.T) {
	results := []func() result.Result{accepted, wrongAnswer, compileError, likely, outOfTime, flaky, unfinished, nothingKnown, stopped, withResidual, crashed, twoFaults, withBehavior}
	sentence := rapid.StringMatching(`([a-z]{1,12} ){1,30}end\.`)
	for seed := range 300 {
		rapid.Custom(func(r *rapid.T) bool {
			graded := rapid.SampledFrom(results).Draw(r, "result")()
			for _, text := range rapid.SliceOfN(sentence, 0, 8).Draw(r, "risks") {
				graded.Risks = append(graded.Risks, result.Risk{ID: "some", Text: text})
			}
			options := report.TextOptions{Columns: rapid.IntRange(40, 80).Draw(r, "columns"), Since: sentence.Draw(r, "since"), Praise: "Bravo."}
			text := textOf(t, graded, options)
			_, summary, _ := strings.Cut(text, "\nSummary\n")
			later := regexp.MustCompile(`(?m)^  Fix later[^:]*:\n(  - .*\n(    .*\n)*)+`)
			if lines := strings.Count(later.ReplaceAllString(summary, ""), "\n"); lines < 2 || lines > 7 ||
				!strings.HasPrefix(summary, "  "+graded.Score.String()+" of 100 points") {
				t.Fatalf("seed %d: the summary has %d lines below its heading:\n%s", seed, lines, text)
			}
			for line := range strings.Lines(summary) {
				if utf8.RuneCountInString(line) > options.Columns+1 {
					t.Fatalf("seed %d: %q is wider than %d", seed, line, options.Columns)
				}
			}
			for _, risk := range graded.Risks {
				if !strings.Contains(strings.Join(strings.Fields(text), " "), risk.Text) || strings.Contains(text, "Bravo") {
					t.Fatalf("seed %d: want the risk %q in full, and no praise:\n%s", seed, risk.Text, text)
				}
			}
			return true
		}).Example(seed)
	}
}

// withBrokenRules returns a result with two broken rules, and a likely mistake under the later one.
func withBrokenRules() result.Result {
	r := withResidual()
	example := func(expected, actual, field string) *result.Counterexample {
		trace := "LAG_MAX 10\nMIN_ISR 1\nREPLICAS 5 6\nt=0 STATUS\n> " + expected + "\n"
		return &result.Counterexample{Trace: trace, Commands: 1, Line: 1, Command: "t=0 STATUS", Expected: []string{expected}, Actual: []string{actual}, Field: field, Verdict: result.WrongAnswer}
	}
	const right = "t=0 LEO=0 HW=0 ISR=5,6 WRITES=OK"
	r.Mistakes = r.Mistakes[:1]
	r.Rules = []result.Rule{
		{ID: "leo", State: result.RuleHeld}, {ID: "members", State: result.RuleHeld}, {ID: "second-branch", State: result.RuleUntested},
		{ID: "stays-at-limit", State: result.RuleBroken, Text: "it stays", Stage: "3-shrink", Faults: []string{"shrink-at-limit"},
			Observed: "It removed 6.", Counterexample: example(right, "t=0 LEO=0 HW=0 ISR=5 WRITES=OK", "ISR")},
		{ID: "hw-waits", State: result.RuleBroken, Text: "the HW waits", Stage: "2-fetch",
			Observed: "It raised the HW to 7.", Counterexample: example(right, "t=0 LEO=0 HW=7 ISR=5,6 WRITES=OK", "HW")},
	}
	return r
}

func TestTheEarliestBrokenRuleIsTaughtAndTheOthersAreListed(t *testing.T) {
	r := withBrokenRules()
	r.Locations = []result.Location{{File: "main.py", Line: 9, Evidence: result.EvidenceWarning, Source: "x", Message: "odd", Fault: "rule-hw-waits"}}
	text := textOf(t, r, report.TextOptions{})
	wantParts(t, sectionOf(text, "the HW waits (breaks the rule hw-waits)"), "It raised the HW to 7.",
		"rule      The HW waits.",
		"HW=7", "9 | x")
	wantParts(t, sectionOf(text, "Summary"), "(shrink-at-limit, likely)", "--verbose shows the inputs")
	wantParts(t, sectionOf(text, "Summary"), "the HW waits (breaks the rule", "hw-waits)", "Where to look: main.py:9")
	if strings.Count(text, "REPLICAS") != 1 || strings.Contains(text, "unexplained") ||
		strings.Contains(text, "held") || strings.Contains(text, "stays-at-limit") {
		t.Errorf("want one rule taught, and nothing on the method:\n%s", text)
	}
	wantParts(t, textOf(t, r, report.TextOptions{Verbose: true}), "2 of the 5 rules held",
		"hint      What does the check say")
	wantParts(t, htmlOf(t, r), "It raised the HW to 7", "<summary><bdi>The program removes a follower at the limit")
	if strings.Contains(htmlOf(t, r), "The picture of this trace") {
		t.Error("a single command has a picture")
	}
}

func TestADescribedCauseComesBeforeItsRule(t *testing.T) {
	r := withBrokenRules()
	r.Behavior, r.Rules[4].Faults = []result.Behavior{{Does: "it forgot", Should: "It should remember."}}, []string{result.BehaviorKey(0)}
	text := textOf(t, r, report.TextOptions{})
	wantParts(t, sectionOf(text, "behaves as if it forgot"), "HW=7")
	if also := sectionOf(text, "Also"); strings.Contains(also, "hw-waits") {
		t.Errorf("the symptom is listed:\n%s", also)
	}
}

func TestAClassCountsTheFaultsThatTheStudentsSee(t *testing.T) {
	named, nameless := withBrokenRules(), withBrokenRules()
	nameless.Mistakes = nil
	wantParts(t, textOf(t, named, report.TextOptions{}), "hw-waits)", named.Mistakes[0].ID)
	wantParts(t, indexOf(t, named), "breaks the rule that the HW waits", named.Mistakes[0].ID)
	if page := indexOf(t, nameless); strings.Contains(page, "hw-waits") || strings.Contains(page, "stays-at-limit") {
		t.Error("the class page uses the id of a rule as a label")
	}
}

func TestAReportIsShortAndShowsItsFirstInput(t *testing.T) {
	results := []func() result.Result{wrongAnswer, compileError, outOfTime, flaky, nothingKnown, withResidual, crashed, twoFaults, withBrokenRules}
	rapid.Check(t, func(r *rapid.T) {
		result := rapid.SampledFrom(results).Draw(r, "result")()
		many := func(line string) []string { return slices.Repeat([]string{line}, rapid.IntRange(0, 60).Draw(r, line)) }
		rest := many("t=7777 STATUS")
		for _, c := range result.Cases {
			if c.Evidence != nil {
				c.Evidence.Rest, c.Evidence.Stderr = rest, many("noise")
			}
		}
		if result.Build != nil {
			result.Build.Output = strings.Join(many("error"), "\n")
		}
		text := textOf(t, result, report.TextOptions{})
		shown, isFolded := strings.Count(text, "    t=7777 STATUS\n"), strings.Contains(text,
			"more lines; --verbose shows more")
		lacksInput := result.Build == nil && len(result.Hints) == 0 && !strings.Contains(text, "    REPLICAS")
		if lacksInput || shown > 25 || shown != 0 && shown != len(rest) && !isFolded {
			r.Fatalf("want the input, folded if it is long:\n%s", text)
		}
		var findings strings.Builder
		_ = report.WriteFindings(&findings, result, report.TextOptions{})
		if lines := strings.Count(strings.TrimSpace(findings.String()), "\n") + 1; lines-shown > 26 {
			r.Fatalf("want little more than 24 lines, unless the first input needs more:\n%s", text)
		}
	})
}

func TestATraceIsShownOnlyUnderAHeadingAboutAFieldThatIsWrongInIt(t *testing.T) {
	result := withBrokenRules()
	result.Rules[4].Counterexample.Actual = []string{"t=0 LEO=88 HW=0 ISR=5,6 WRITES=OK"}
	for _, written := range []string{textOf(t, result, report.TextOptions{}), htmlOf(t, result)} {
		if strings.Contains(written, "88<") || strings.Contains(written, "LEO=88") {
			t.Errorf("a trace with a right HW stands under hw-waits:\n%s", written)
		}
	}
}

func TestAShownInputIsTheWholeOne(t *testing.T) {
	result := wrongAnswer()
	result.Mistakes, result.Counterexample = nil, nil
	result.Cases[1].Evidence.Rest = []string{"t=7777 STATUS"}
	for _, written := range []string{textOf(t, result, report.TextOptions{}), textOf(t, result, report.TextOptions{Verbose: true}), htmlOf(t, result)} {
		wantParts(t, written, "t=7777 STATUS")
	}
}

func TestThePageDrawsTheTraceThatItShowsAndNoBackticks(t *testing.T) {
	r := wrongAnswer()
	r.Mistakes, r.Hints = nil, result.HintList{{Problem: "it prints `x`"}}
	r.Cases[1].Verdict, r.Cases[1].Evidence.Rest = result.RunTimeError, []string{"t=7777 STATUS"}
	_, picture, _ := strings.Cut(htmlOf(t, r), "The picture of this trace")
	picture, rest, _ := strings.Cut(picture, "</section>")
	wantParts(t, picture, "7777")
	wantParts(t, rest, "It prints <code>x</code>")
}

func TestAStageThatFailsByANamedMistakeIsNotRecited(t *testing.T) {
	r := twoFaults()
	claim := slices.MinFunc(r.Mistakes, func(a, b result.Claim) int { return strings.Compare(a.Stage, b.Stage) })
	r.Step = &result.Step{Stage: "1-log", Rule: "APPEND adds records.", Counterexample: claim.Counterexample}
	r.Locations = []result.Location{{File: "main.py", Line: 29, Evidence: result.EvidenceEdit, Fault: result.FaultStep}}
	text := textOf(t, r, report.TextOptions{})
	if wantParts(t, sectionOf(text, "Summary"), "Fix first: "+claim.Title, "("+claim.ID+")", "main.py:29"); strings.Contains(text, r.Step.Rule) {
		t.Errorf("the stage is recited:\n%s", text)
	}
}

func TestAStageThatOneEditCompletesIsNotCalledNext(t *testing.T) {
	r := twoFaults()
	r.Step = &result.Step{Stage: "2-fetch", Title: "followers fetch"}
	r.Locations = []result.Location{{File: "main.py", Line: 47, Evidence: result.EvidenceEdit, Source: "hw = low", Fault: result.FaultStep}}
	r.Locations[0].Scope = &result.FixScope{Stages: []string{"1-log", "2-fetch"}}
	wantParts(t, sectionOf(textOf(t, r, report.TextOptions{}), "fails cases of stage 2-fetch"), "47 | hw = low")
}

func TestALongRuleDoesNotPushTheExampleOfTheNextStageOffTheScreen(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		unfinished := wrongAnswer()
		words := rapid.IntRange(1, 300).Draw(r, "words")
		unfinished.Step = &result.Step{Stage: unfinished.NextStage, Rule: strings.Repeat("Word ", words)}
		unfinished.Step.Counterexample, unfinished.Mistakes = unfinished.Counterexample, nil
		text := textOf(t, unfinished, report.TextOptions{})
		above, rest, _ := strings.Cut(text, "\n  input ")
		if rest == "" || strings.Count(rest, "\n") > 24 || strings.Count(text, "Word") != words {
			r.Fatalf("want the whole rule, and the input in the last 24 rows:\n%s", text)
		}
		if words == 1 && strings.Contains(above, "Word") {
			r.Fatalf("want a short rule below the example:\n%s", text)
		}
	})
}

func TestAVerboseReportRepeatsTheMoreImportantFindingLater(t *testing.T) {
	r := twoFaults()
	third := wrongAnswer().Mistakes[0]
	third.ID, third.Title, third.Stage = "never-rejoins", "the program lets nobody rejoin", "5-rejoin"
	third.Counterexample = wrongAnswer().Counterexample
	third.Counterexample.Trace += "t=700 STATUS\n"
	r.Mistakes = append(r.Mistakes, third)
	for range 10 { // The failed cases push the findings off the screen.
		r.Cases = append(r.Cases, wrongShrinkCase())
	}
	text := textOf(t, r, report.TextOptions{Verbose: true})
	body, repeated, _ := strings.Cut(text, "The further findings again")
	repeated, _, _ = strings.Cut(repeated, "\nSummary")
	const least = "The program lets nobody rejoin"
	headings := regexp.MustCompile(`(?m)^The program .*`).FindAllString(repeated, -1)
	if len(headings) < 2 || !strings.HasPrefix(headings[0], least) || !strings.Contains(body, least) {
		t.Errorf("the least important finding is not repeated first:\n%s", text)
	}
}

func TestTheSummaryOfAnUnfinishedProgramCutsALongListShort(t *testing.T) {
	for _, test := range []struct {
		situation           string
		unfinished, verbose bool
		further, listed     int
	}{
		{"many further findings", true, false, 6, 3},
		{"only one more than fit", true, false, 4, 4},
		{"with --verbose", true, true, 6, 6},
		{"a finished program", false, false, 6, 6},
	} {
		t.Run(test.situation, func(t *testing.T) {
			r := result.Result{Verdict: result.WrongAnswer, NextStage: "2-fetch"}
			if test.unfinished {
				r.Step = &result.Step{Stage: "2-fetch"}
			} else {
				r.Mistakes = []result.Claim{{ID: "first", Stage: "2-fetch", Certain: true}}
			}
			for i := range test.further {
				r.Mistakes = append(r.Mistakes, result.Claim{ID: fmt.Sprint("further-", i), Stage: "5-rejoin"})
			}
			summary := sectionOf(textOf(t, r, report.TextOptions{Verbose: test.verbose}), "Summary")
			isCut := strings.Contains(summary, fmt.Sprintf("and %d more findings", test.further-test.listed))
			if strings.Count(summary, "further-") != test.listed || isCut != (test.listed < test.further) {
				t.Errorf("want %d entries, got:\n%s", test.listed, summary)
			}
		})
	}
}
