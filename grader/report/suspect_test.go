package report_test

import (
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func withSuspectStep() result.Result {
	return result.Result{
		Grade: result.Grade{Verdict: result.WrongAnswer, MaxScore: 100},
		Diagnosis: result.Diagnosis{
			Counterexample: &result.Counterexample{
				Trace: "REPLICAS 5\nt=1 APPEND 4\nt=2 STATUS\n> LEO=4\n", Commands: 2, Line: 1,
				Verdict:  result.WrongAnswer,
				Expected: []string{"LEO=4"}, Actual: []string{"LEO=0"},
				Reasoning:  []string{"t=1 APPEND 4", "  leader LEO = 4", "t=2 STATUS"},
				Difference: &result.Difference{Kind: "value", Text: "LEO is wrong", Step: 2},
				Suspect:    &result.SuspectStep{Step: 1, Keyword: "APPEND", Note: "leader LEO = 4", Failed: 7, Of: 8},
			},
		},
	}
}

func TestTheSuspectStepIsQuotedMarkedAndCounted(t *testing.T) {
	r := withSuspectStep()
	r.HiddenCases, r.Cases = 1, []result.CaseResult{{Hidden: true, Verdict: result.WrongAnswer}}
	text := textOf(t, result.Conceal(r, result.ShowHint), report.TextOptions{})
	wantParts(t, text, "=> leader LEO = 4", "fails 7 of the 8 cases")
	for _, r := range []result.Result{r, withSuspectStep()} {
		if text := textOf(t, result.Conceal(r, result.ShowNone), report.TextOptions{}); strings.Contains(text, "step") {
			t.Errorf("--show none shows the step:\n%s", text)
		}
	}
}

func TestAWrongReplyComesBeforeItsCrash(t *testing.T) {
	r := withSuspectStep()
	r.Cases = []result.CaseResult{{Name: "long", Verdict: result.RunTimeError, Evidence: &result.Evidence{}}}
	r.Crash = &result.Crash{Case: "long", AfterWrongReply: true}
	wantParts(t, textOf(t, r, report.TextOptions{}), "Fix first: LEO is wrong", "crashes after a wrong reply")
	r.Counterexample.Notes = []result.Note{{Step: 1, Text: "leader LEO = 4"}}
	r.Crash, r.Counterexample = &result.Crash{Case: "long", Counterexample: r.Counterexample}, nil
	wantParts(t, textOf(t, r, report.TextOptions{}), "Fix first: the program crashes", "leader LEO = 4")
}
