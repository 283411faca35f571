package findings

import (
	"slices"
	"testing"

	"isrgrade/grader/result"
)

func headings(all []Finding) (texts []string) {
	for _, f := range all {
		texts = append(texts, f.Heading())
	}
	return texts
}

func TestTheFirstFindingFailsTheEarliestIncompleteStage(t *testing.T) {
	failed := func(stage string, verdict result.Verdict) result.CaseResult {
		return result.CaseResult{Name: stage + "/a", Stage: stage, Verdict: verdict, Evidence: &result.Evidence{}}
	}
	early, late := failed("1-log", result.WrongAnswer), failed("3-shrink", result.RunTimeError)
	for _, test := range []struct {
		name string
		r    result.Result
		want Kind
		id   string
	}{
		{"a later rule that breaks earlier stages",
			result.Result{
				Mistakes: []result.Claim{
					{ID: "small", Stage: "6-high-watermark", FailsFrom: "6-high-watermark"},
					{ID: "large", Stage: "7-min-isr", FailsFrom: "1-log"},
				},
				Cases: []result.CaseResult{early},
			}, Mistake, "large"},
		{"a mistake before a later crash", result.Result{
			Mistakes: []result.Claim{{ID: "a", Stage: "2-fetch", FailsFrom: "1-log"}},
			Cases: []result.CaseResult{early,
				late},
		}, Mistake, "a"},
		{"an unknown fault before a later crash", result.Result{Cases: []result.CaseResult{early, late}}, Unexplained, ""},
		{"an unknown fault before a later mistake", result.Result{
			Mistakes: []result.Claim{{ID: "a", Stage: "5-rejoin",
				FailsFrom: "5-rejoin"}},
			Cases: []result.CaseResult{early},
		}, Unexplained, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.r.Verdict, test.r.NextStage = result.WrongAnswer, "1-log"
			if all := List(test.r); len(all) < 2 || all[0].Kind != test.want || all[0].ID != test.id {
				t.Errorf("got %q", headings(all))
			}
		})
	}
}

func TestUnwrittenStagesShareOneEntry(t *testing.T) {
	r := result.Result{
		Verdict: result.WrongAnswer, NextStage: "3-shrink",
		NotBegun: []string{"5-rejoin", "7-min-isr"},
		Mistakes: []result.Claim{
			{ID: "a", Title: "it shrinks", Stage: "3-shrink", Certain: true},
			{ID: "b", Stage: "5-rejoin", NotBegun: "5-rejoin", Certain: true},
			{ID: "c", Stage: "7-min-isr", NotBegun: "7-min-isr", Certain: true},
		},
	}
	want := []string{"It shrinks (a)", "Stages 5-rejoin, 7-min-isr are missing or not working yet"}
	if got := headings(Of(r, false /* detailed */).Findings); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := Of(r, true /* detailed */).Findings; len(got) != 3 {
		t.Errorf("the detailed report has %q", headings(got))
	}
}

func TestAFaultOfOutputThatFailsMostCasesComesBeforeAWrongRule(t *testing.T) {
	wrong := result.CaseResult{Name: "1-log/a", Stage: "1-log", Verdict: result.WrongAnswer,
		Evidence: &result.Evidence{}}
	crashed := wrong
	crashed.Verdict = result.RunTimeError
	for _, test := range []struct {
		name      string
		first     result.CaseResult
		kind      string
		failsMost bool
		want      Kind
	}{
		{"a debug print in most cases", wrong, result.DebugPrint, true, Output},
		{"a debug print in a few cases", wrong, result.DebugPrint, false, Mistake},
		{"a malformed reply, which a wrong rule may cause", wrong, result.HintMalformedReply, true, Mistake},
		{"a debug print, and a crash in the first stage", crashed, result.DebugPrint, true, Crash},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := result.Result{
				Verdict: result.WrongAnswer, NextStage: "1-log",
				Cases:    []result.CaseResult{test.first},
				Mistakes: []result.Claim{{ID: "a", Stage: "7-min-isr", FailsFrom: "1-log"}},
				Hints: result.HintList{{Kind: test.kind, FixFirst: true, FailsFrom: "2-fetch",
					FailsMost: test.failsMost}},
			}
			if all := List(r); all[0].Kind != test.want {
				t.Errorf("got %q", headings(all))
			}
		})
	}
}

func TestACrashThatMayHaveDamagedMemoryComesBeforeStrayOutput(t *testing.T) {
	for _, test := range []struct {
		name, language, kind string
		hasLine              bool
		want                 Kind
	}{
		{"C", "C", result.DebugPrint, true, Crash},
		{"C++", "C++", result.HintMalformedReply, true, Crash},
		{"a language that checks its arrays", "Java", result.DebugPrint, true, Output},
		{"a crash without a line", "C", result.DebugPrint, false, Output},
		{"a wrong format", "C", result.HintFormat, true, Output},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := result.Result{
				Language: test.language,
				Verdict:  result.RunTimeError, NextStage: "2-fetch",
				Cases: []result.CaseResult{{Stage: "2-fetch", Verdict: result.RunTimeError,
					Evidence: &result.Evidence{}}},
				Hints: result.HintList{{Kind: test.kind, FixFirst: true, FailsFrom: "2-fetch"}},
			}
			if test.hasLine {
				r.Locations = []result.Location{{File: "f", Line: 1, Evidence: result.EvidenceCrash}}
			}
			if all := List(r); len(all) != 2 || all[0].Kind != test.want {
				t.Errorf("got %q", headings(all))
			}
		})
	}
}

func TestWhichFindingMovesToTheFront(t *testing.T) {
	later := Finding{ID: "later", Stage: "5-rejoin", failsFrom: "5-rejoin"}
	fails := Finding{ID: "fails", Stage: "7-min-isr", failsFrom: "2-fetch"}
	mayFail := Finding{ID: "may-fail", Stage: "2-fetch"}
	for _, test := range []struct {
		situation     string
		first, second Finding
		want          string
	}{
		{"one fails the earliest stage", later, fails, "fails"},
		{"one may fail it", later, mayFail, "may-fail"},
		{"the first may fail it", mayFail, fails, "may-fail"},
		{"the first is a remark that fails it", Finding{ID: "a", failsFrom: "2-fetch", IsMinor: true}, fails, "a"},
		{"the first is varying output", Finding{ID: "a", Kind: Flaky, failsFrom: "5-rejoin"}, fails, "a"},
		{"the second is a remark", later, Finding{failsFrom: "2-fetch", IsMinor: true}, "later"},
		{"the second follows from a wrong reply", later, Finding{failsFrom: "2-fetch", rank: consequence}, "later"},
		{"the second is of a later stage", later, Finding{Stage: "6-high-watermark"}, "later"},
	} {
		t.Run(test.situation, func(t *testing.T) {
			b := builder{NextStage: "2-fetch"}
			if got := b.inOrder([]Finding{test.first, test.second})[0].ID; got != test.want {
				t.Errorf("got %q first, want %q", got, test.want)
			}
		})
	}
}

func TestAnHWThatMayFollowTheISRComesAfterIt(t *testing.T) {
	r := result.Result{
		Verdict: result.WrongAnswer, NextStage: "1-log",
		Mistakes: []result.Claim{
			{ID: "hw", Stage: "2-fetch", FailsFrom: "1-log", FollowsISR: true},
			{ID: "isr", Stage: "3-shrink", FailsFrom: "1-log"},
		},
	}
	if all := List(r); len(all) != 2 || all[0].ID != "isr" {
		t.Errorf("got %q", headings(all))
	}
}
