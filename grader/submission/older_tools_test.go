package submission

import (
	"testing"

	"isrgrade/grader/result"
)

func TestWhenAnOlderToolIsNamed(t *testing.T) {
	passed := result.CaseResult{Verdict: result.Accepted}
	wrong := result.CaseResult{Verdict: result.WrongAnswer}
	crashed := result.CaseResult{Verdict: result.RunTimeError}
	hidden := func(c result.CaseResult) result.CaseResult {
		c.Hidden = true
		return c
	}
	for _, test := range []struct {
		name    string
		cases   []result.CaseResult
		starter bool
		want    bool
	}{
		{"it does not build", nil, false, true},
		{"it passes no case", []result.CaseResult{wrong}, false, true},
		{"it passes only a hidden case", []result.CaseResult{wrong, hidden(passed)}, false, true},
		{"it crashes in one case", []result.CaseResult{passed, crashed}, false, true},
		{"it crashes only in a hidden case", []result.CaseResult{passed, hidden(crashed)}, false, false},
		{"it has a wrong rule", []result.CaseResult{passed, wrong}, false, false},
		{"it is the starter", []result.CaseResult{wrong}, true, false},
	} {
		if got := mayNeedNewerTool(result.Result{Cases: test.cases, Starter: test.starter}); got != test.want {
			t.Errorf("%s: got %t, want %t", test.name, got, test.want)
		}
	}
}

func TestWhenAnOlderToolMayHaveCausedTheZero(t *testing.T) {
	note := []string{"It was checked with an older tool."}
	crashed := result.CaseResult{Verdict: result.RunTimeError}
	for _, test := range []struct {
		name  string
		notes []string
		score result.Points
		first result.CaseResult
		want  bool
	}{
		{"it does not build", note, 0, result.CaseResult{Verdict: result.CompileFailed}, true},
		{"it always crashes", note, 0, crashed, true},
		{"it always crashes, with a new tool", nil, 0, crashed, false},
		{"it prints nothing", note, 0, result.CaseResult{Verdict: result.WrongAnswer, Line: 1}, true},
		{"its first line is wrong", note, 0,
			result.CaseResult{Verdict: result.WrongAnswer, Line: 1, Actual: "x"}, false},
		{"its second line is missing", note, 0, result.CaseResult{Verdict: result.WrongAnswer, Line: 2}, false},
		{"it passes a case without points", note, 0, result.CaseResult{Verdict: result.Accepted}, false},
		{"a hidden case tells nothing", note, 0, result.CaseResult{Verdict: result.Accepted, Hidden: true}, true},
		{"it has points", note, 1, crashed, false},
	} {
		graded := result.Result{Score: test.score, Cases: []result.CaseResult{test.first, crashed}}
		r := withOlderTools(graded, test.notes)
		if r.OlderTool != test.want || len(r.Notes) != len(test.notes) {
			t.Errorf("%s: OlderTool is %t, with the notes %q", test.name, r.OlderTool, r.Notes)
		}
	}
}
