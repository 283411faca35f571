package report_test

import (
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func withWrongLEO() result.Result {
	return result.Result{
		Verdict: result.WrongAnswer, MaxScore: 100,
		Counterexample: &result.Counterexample{
			Trace: "REPLICAS 5\nt=1 APPEND 4\nt=2 STATUS\n> LEO=4\n", Commands: 2, Line: 1,
			Verdict:  result.WrongAnswer,
			Expected: []string{"LEO=4"}, Actual: []string{"LEO=0"},
			Reasoning:  []string{"t=1 APPEND 4", "  leader LEO = 4", "t=2 STATUS"},
			Difference: &result.Difference{Kind: "value", Text: "LEO is wrong", Step: 2},
		},
	}
}

func TestAWrongReplyComesBeforeItsCrash(t *testing.T) {
	r := withWrongLEO()
	r.Cases = []result.CaseResult{{Name: "long", Verdict: result.RunTimeError, Evidence: &result.Evidence{}}}
	r.Crash = &result.Crash{Case: "long", AfterWrongReply: true}
	wantParts(t, textOf(t, r, report.TextOptions{}), "Fix first: LEO is wrong", "crashes after a wrong reply")
	r.Counterexample.Notes = []result.Note{{Step: 1, Text: "leader LEO = 4"}}
	r.Crash, r.Counterexample = &result.Crash{Case: "long", Counterexample: r.Counterexample}, nil
	wantParts(t, textOf(t, r, report.TextOptions{}), "Fix first: the program crashes", "leader LEO = 4")
}
