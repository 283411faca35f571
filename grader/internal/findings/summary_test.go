package findings

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/result"
)

func TestAProgramThatFailsOnlyHiddenCasesIsToldWhatToTry(t *testing.T) {
	withInput := []Finding{{Example: &Example{Input: []string{"t=0 STATUS"}}}}
	for _, test := range []struct {
		name            string
		visible, hidden result.Verdict
		found           []Finding
		want            bool
	}{
		{"no finding", result.Accepted, result.WrongAnswer, nil, true},
		{"a bare heading", result.Accepted, result.RunTimeError, []Finding{{Title: "the program crashes"}}, true},
		{"a finding with an input", result.Accepted, result.WrongAnswer, withInput, false},
		{"a failed visible case", result.WrongAnswer, result.WrongAnswer, nil, false},
		{"no failure", result.Accepted, result.Accepted, nil, false},
	} {
		r := result.Result{Track: "kafka", Verdict: test.hidden, HiddenCases: 1}
		r.Cases = []result.CaseResult{{Verdict: test.visible}, {Verdict: test.hidden, Hidden: true}}
		advises := func(text string) bool { return strings.Contains(text, "isrgrade check --track kafka --random") }
		if got := Summarize(r, test.found, "").Places; slices.ContainsFunc(got, advises) != test.want {
			t.Errorf("%s: the summary has %q", test.name, got)
		}
	}
}
