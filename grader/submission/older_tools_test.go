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
