package findings

import (
	"slices"
	"testing"

	"isrgrade/grader/result"
)

func TestLaterStagesAreListedOnlyIfTheRunsTellThemApart(t *testing.T) {
	for _, test := range []struct {
		situation string
		passed    int // of the ten cases of the last stage
		want      int
	}{{"the starter", 0, 1}, {"the last stage works", 9, 2}} {
		t.Run(test.situation, func(t *testing.T) {
			var r result.Result
			r.Verdict, r.NextStage = result.WrongAnswer, "2-fetch"
			r.Step, r.NotBegun = &result.Step{Stage: "2-fetch"}, []string{"2-fetch", "3-shrink"}
			r.Stages = []result.StageResult{
				{ID: "1-log", Passed: 10, Cases: 10}, {ID: "2-fetch", Cases: 10}, {ID: "3-shrink", Cases: 10},
				{ID: "7-min-isr", Passed: test.passed, Cases: 10},
			}
			if got := headings(Of(r, false /* detailed */).Findings); len(got) != test.want {
				t.Errorf("got %q, want %d findings", got, test.want)
			}
		})
	}
}

func TestARuleWhoseFieldIsRightInItsTraceGivesWayToAFailure(t *testing.T) {
	var r result.Result
	r.Verdict, r.NextStage = result.WrongAnswer, "2-fetch"
	r.Cases = []result.CaseResult{{Stage: "2-fetch", Verdict: result.WrongAnswer, Evidence: &result.Evidence{}}}
	trace := &result.Counterexample{Line: 1, Field: "HW", Expected: []string{"HW=3"}, Actual: []string{"HW=3"}}
	r.Rules = []result.Rule{{ID: "hw-never-falls", State: result.RuleBroken, Stage: "2-fetch", Counterexample: trace}}
	lacksExample := func(f Finding) bool { return f.Example == nil }
	short, detailed := Of(r, false /* detailed */).Findings, Of(r, true /* detailed */).Findings
	if len(short) != 1 || slices.ContainsFunc(short, lacksExample) || len(detailed) != 2 || lacksExample(detailed[0]) {
		t.Errorf("got %q, and in detail %q", headings(short), headings(detailed))
	}
}
