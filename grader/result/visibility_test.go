package result

import (
	"encoding/json"
	"strings"
	"testing"
)

// hiddenResult returns a result with one visible and one hidden failed case. The hidden case's data
// begins with "secret", and the program's output with "printed".
func hiddenResult() Result {
	evidence := func(word string) *Evidence {
		return &Evidence{
			Trace: []string{word + "-trace"}, Expected: []string{word + "-expected"}, Actual: []string{"printed-line"},
			Reasoning: []string{word + "-reasoning"}, Stderr: []string{"printed-stderr"}, Diff: []string{"-" + word + "-diff"}, Replayed: "--case " + word,
		}
	}
	failed := func(word string, hidden bool) CaseResult {
		return CaseResult{
			Name: word + "-name", Stage: "3-shrink", Hidden: hidden, Verdict: WrongAnswer, MaxScore: 100, WallMS: 70001, CPUMS: 70002, PeakRSSKB: 70003, Line: 1,
			Command: word + "-command", Expected: word + "-expected", Actual: "printed-line", Field: "HW", Reason: "ended with exit code 70004", Evidence: evidence(word),
		}
	}
	return Result{
		Verdict: WrongAnswer, Score: 50, MaxScore: 300, HiddenCases: 1,
		Locations: []Location{{Fault: "named-line"}},
		Mistakes:  []Claim{{ID: "hw-decreases", Hint: "named"}}, NotBegun: []string{"named-stage"},
		Likeness: []string{"named-likeness"}, PrintsTheSame: [][]string{{"named-other"}},
		Behavior: []Behavior{{Does: "named-behavior"}}, Step: &Step{Rule: "named-rule"},
		FailsWhen: &Condition{ID: "named-condition"}, Explained: &Explained{},
		Remaining:      &Residual{Field: "named-field"},
		Hints:          HintList{{InHiddenCase: true, Problem: "hinted", Quote: "hinted-error", FixFirst: true}},
		Counterexample: &Counterexample{Trace: "secret-counterexample", Minimal: OneMinimal},
		Fingerprint:    "fingerprint-of-all", Cases: []CaseResult{failed("open", false), failed("secret", true)},
		Flaky: &Flaky{Case: "secret-name", First: []string{"printed-first"}},
	}
}

func textOf(t *testing.T, result Result) string {
	t.Helper()
	text, err := json.Marshal(NewDocument(result))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestConcealShowsWhatEachLevelAllowsAndNoMore(t *testing.T) {
	for _, test := range []struct {
		show         Show
		shown, never []string
	}{
		{ShowFull, []string{"secret-trace", "secret-expected", "secret-reasoning", "secret-counterexample", "printed-first", "named"}, nil},
		{ShowActual, []string{"printed-line", "printed-stderr", "printed-first", "named", "hinted", "fingerprint-of-all"}, []string{"secret"}},
		{ShowHint, []string{"named", "hinted", `"wrong answer"`}, []string{"secret", "printed-first", "fingerprint-of-all"}},
		{ShowNone, nil, []string{"secret", "printed-first", "named", "hinted", "fingerprint-of-all"}},
	} {
		text := textOf(t, Conceal(hiddenResult(), test.show))
		for _, word := range append(test.shown, "open-trace", "open-expected", "open-command") { // visible cases stay
			if !strings.Contains(text, word) {
				t.Errorf("%s does not show %q", test.show, word)
			}
		}
		for _, word := range test.never {
			if strings.Contains(text, word) {
				t.Errorf("%s shows %q", test.show, word)
			}
		}
	}
}

func TestConcealChangesNoPointsAndCounts(t *testing.T) {
	before := textOf(t, hiddenResult())
	for _, show := range Shows() {
		result := hiddenResult()
		got := Conceal(result, show)
		if got.Score != 50 || got.MaxScore != 300 || got.HiddenCases != 1 || got.Verdict != WrongAnswer || len(got.Cases) != 2 || got.Cases[1].MaxScore != 100 {
			t.Errorf("%s changes points or counts: %+v", show, got)
		}
		if textOf(t, result) != before {
			t.Errorf("%s modifies its argument", show)
		}
	}
}

// A program could leak its input through its run time, memory use or exit code.
func TestMeasurementsAreConcealedLikeOutput(t *testing.T) {
	for show, shown := range map[Show]bool{ShowFull: true, ShowActual: true, ShowHint: false, ShowNone: false} {
		result := Conceal(hiddenResult(), show)
		result.Cases = result.Cases[1:] // the hidden one
		text := textOf(t, result)
		for _, figure := range []string{"70001", "70002", "70003", "exit code 70004"} {
			if strings.Contains(text, figure) != shown {
				t.Errorf("%s shows %s: %v; want %v", show, figure, !shown, shown)
			}
		}
	}
}

func TestEndedByClockIsConcealedLikeTheDiagnosis(t *testing.T) {
	for show, shown := range map[Show]bool{ShowFull: true, ShowActual: true, ShowHint: true, ShowNone: false} {
		result := hiddenResult()
		result.EndedByClock = true
		if got := Conceal(result, show); got.EndedByClock != shown {
			t.Errorf("%s shows that the clock ended the search: %v; want %v", show, got.EndedByClock, shown)
		}
	}
}

func TestShortestTraceIsNotConcealed(t *testing.T) {
	result := hiddenResult()
	result.Counterexample.Minimal = Shortest
	if Conceal(result, ShowHint).Counterexample == nil {
		t.Error("ShowHint conceals the shortest trace of a named mistake")
	}
	if Conceal(result, ShowNone).Counterexample != nil {
		t.Error("ShowNone keeps the shortest trace")
	}
}

func TestDiagnosisIsKeptIfNoHiddenCaseFailed(t *testing.T) {
	result := hiddenResult()
	result.Flaky = nil
	result.Cases[1] = CaseResult{Name: "secret-name", Hidden: true, Verdict: Accepted, Score: 100, MaxScore: 100}
	got := Conceal(result, ShowNone)
	if len(got.Mistakes) != 1 || len(got.Hints) != 1 || got.Counterexample == nil {
		t.Error("the diagnosis from the visible cases was concealed")
	}
	if got.Cases[1].Name != "" {
		t.Error("a passed hidden case keeps its name")
	}
}

func TestJudgeErrorDoesNotNameAHiddenCase(t *testing.T) {
	result := hiddenResult()
	result.Cases[1].Verdict, result.Cases[1].Reason = JudgeError, "run case secret-name: broken"
	result.Verdict, result.Error = JudgeError, result.Cases[1].Reason
	if text := textOf(t, Conceal(result, ShowHint)); strings.Contains(text, "secret") {
		t.Errorf("the result names the hidden case: %s", text)
	}
}

func TestParseShow(t *testing.T) {
	for _, show := range Shows() {
		if got, err := ParseShow(string(show)); err != nil || got != show {
			t.Errorf("%s is read as %q (%v)", show, got, err)
		}
	}
	for _, name := range []string{"", "all", "fully"} {
		if _, err := ParseShow(name); err == nil {
			t.Errorf("ParseShow(%q) succeeded, want an error", name)
		}
	}
}
