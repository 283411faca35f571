package submission

import (
	"testing"

	"isrgrade/grader/result"
)

func TestWhenOneFaultExplainsEveryFailedCase(t *testing.T) {
	mistake := result.Claim{ID: "shrink-at-limit", Stage: "3-shrink", Certain: true}
	unnamed := func(edit result.Location, more func(*result.Result)) func(*result.Result) {
		return func(r *result.Result) {
			r.Mistakes, r.Locations = nil, []result.Location{edit}
			more(r)
		}
	}
	fix := result.Location{File: "a.py", Line: 1, Evidence: result.EvidenceEdit}
	unconfirmed := fix
	unconfirmed.Unconfirmed = true
	nothing := func(*result.Result) {}
	debugPrint := func(r *result.Result) { r.Hints = result.HintList{{Kind: result.DebugPrint}} }
	for _, test := range []struct {
		situation string
		change    func(*result.Result)
		want      string
	}{
		{"one certain mistake", nothing, result.SoleMistake},
		{"only a hidden case fails", func(r *result.Result) { r.Cases[0].Hidden = true }, ""},
		{"the program is the starter", func(r *result.Result) { r.Starter = true }, ""},
		{"a debug print too", debugPrint, ""},
		{"a likely mistake", func(r *result.Result) { r.Mistakes[0].Certain = false }, ""},
		{"a stage is not begun", func(r *result.Result) { r.NotBegun = []string{"3-shrink"} }, ""},
		{
			"another mistake prints the same",
			func(r *result.Result) { r.Mistakes[0].Certain, r.Mistakes[0].Rivalled = false, true }, "",
		},
		{
			"a second mistake has no example",
			func(r *result.Result) { r.Mistakes = append(r.Mistakes, result.Claim{ID: "b", Shown: new(false)}) },
			"",
		},
		{
			"one exact description",
			func(r *result.Result) { r.Mistakes, r.Behavior = nil, []result.Behavior{{Does: "it waits"}} },
			result.SoleBehavior,
		},
		{
			"a description and a mistake",
			func(r *result.Result) { r.Behavior = []result.Behavior{{Does: "it waits"}} }, "",
		},
		{"one edit passes every case", unnamed(fix, nothing), result.EvidenceEdit},
		{"the edit is not confirmed", unnamed(unconfirmed, nothing), ""},
		{"the edit leaves a debug print", unnamed(fix, debugPrint), ""},
		{
			"faults of output cost points too",
			unnamed(fix, func(r *result.Result) { r.ScoreIfFixed = new(result.Points) }), "",
		},
	} {
		t.Run(test.situation, func(t *testing.T) {
			r := result.Result{
				Verdict: result.WrongAnswer, NextStage: "3-shrink",
				Mistakes: []result.Claim{mistake},
			}
			r.Cases = []result.CaseResult{{Stage: "3-shrink", Verdict: result.WrongAnswer}}
			test.change(&r)
			got := ""
			if sole := soleFaultOf(r); sole != nil {
				got = sole.Evidence
			}
			if got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}
