package result

import (
	"testing"
)

// withFailedHiddenCase returns a result that passes the case "open" and fails the hidden case "secret".
func withFailedHiddenCase() Result {
	return Result{
		HiddenCases:    1,
		Counterexample: new(Counterexample), Remaining: new(Residual),
		Fingerprint: "f",
		Cases: []CaseResult{
			{Name: "open", Stage: "a", Verdict: Accepted},
			{Name: "secret", Stage: "a", Hidden: true, Verdict: WrongAnswer, Reason: "why"},
		},
	}
}

func passHiddenCase(r *Result) { r.Cases[1] = CaseResult{Hidden: true, Verdict: Accepted} }

func TestWhenAFailedHiddenCaseConcealsTheExample(t *testing.T) {
	for _, test := range []struct {
		name    string
		show    Show
		example *Counterexample
		change  func(r *Result)
		want    bool
	}{
		{"the example may be shrunk from the hidden case", ShowHint, &Counterexample{}, nil, false},
		{"there is no example", ShowHint, nil, nil, false},
		{"there is no residual", ShowHint, &Counterexample{}, func(r *Result) { r.Remaining = nil }, false},
		{"hidden cases are shown in full", ShowFull, &Counterexample{}, nil, true},
		{"the hidden case passed", ShowHint, &Counterexample{}, passHiddenCase, true},
		{
			"the diagnosis did not see the hidden case",
			ShowHint, &Counterexample{}, func(r *Result) { r.DiagnosedVisibleOnly = true }, true,
		},
		{"the example is a stored trace", ShowHint, &Counterexample{Minimal: Shortest}, nil, true},
		{"the example is of a mistake", ShowHint, &Counterexample{Mistake: "early-rejoin"}, nil, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := withFailedHiddenCase()
			r.Counterexample = test.example
			if test.change != nil {
				test.change(&r)
			}
			if got := Conceal(r, test.show).Counterexample != nil; got != test.want {
				t.Errorf("shows the example: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestHiddenCasesConcealTheFingerprint(t *testing.T) {
	for _, test := range []struct {
		name        string
		hiddenCases int
		want        bool
	}{
		{"one hidden case", 1, false},
		{"no hidden cases", 0, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := withFailedHiddenCase()
			r.HiddenCases = test.hiddenCases
			if got := Conceal(r, ShowHint).Fingerprint != ""; got != test.want {
				t.Errorf("shows the fingerprint: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhenAHiddenCaseShowsAReason(t *testing.T) {
	for _, test := range []struct {
		name   string
		show   Show
		passed bool
		want   bool
	}{
		{name: "hints are shown", show: ShowHint, want: true},
		{name: "nothing is shown", show: ShowNone, want: false},
		{name: "the hidden case passed", show: ShowHint, passed: true, want: false},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := withFailedHiddenCase()
			if test.passed {
				passHiddenCase(&r)
			}
			if got := Conceal(r, test.show).Cases[1].Reason != ""; got != test.want {
				t.Errorf("shows a reason: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhichFlakyCaseIsConcealed(t *testing.T) {
	for _, test := range []struct {
		name      string
		flakyCase string
		want      bool
	}{
		{"a visible case", "open", true},
		{"an unscored trace", UnscoredTrace, true},
		{"a hidden case", "secret", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := withFailedHiddenCase()
			r.Flaky = &Flaky{Case: test.flakyCase}
			if got := Conceal(r, ShowNone).Flaky != nil; got != test.want {
				t.Errorf("shows the flaky case: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestTheVerdictWithoutHiddenCases(t *testing.T) {
	for _, test := range []struct {
		name    string
		verdict Verdict
		want    Verdict
	}{
		{name: "only a hidden case fails", want: Accepted},
		{name: "the grader fails", verdict: JudgeError, want: JudgeError},
		{name: "the program does not compile", verdict: CompileFailed, want: CompileFailed},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := withFailedHiddenCase()
			r.Verdict = test.verdict
			if got := WithoutHiddenCases(r).Verdict; got != test.want {
				t.Errorf("verdict: got %v, want %v", got, test.want)
			}
		})
	}
}

func TestTheSizeOfAStageWithoutHiddenCases(t *testing.T) {
	for _, test := range []struct {
		name  string
		stage StageResult
		want  int
	}{
		{"the stage of the hidden case", StageResult{ID: "a", Cases: 2}, 1},
		{"a stage without hidden cases", StageResult{ID: "b", Cases: 2}, 2},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := withFailedHiddenCase()
			r.Stages = []StageResult{test.stage}
			if got := WithoutHiddenCases(r).Stages[0].Cases; got != test.want {
				t.Errorf("cases: got %d, want %d", got, test.want)
			}
		})
	}
}
