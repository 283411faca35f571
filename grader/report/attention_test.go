package report

import (
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"pgregory.net/rapid"

	"isrgrade/grader"
	"isrgrade/grader/internal/wording"
)

func attentionOf(result grader.Result) Attention {
	return NeedsAttention(Index{Summaries: []Summary{Summarize(result)}}, SheetGaps{})
}

func TestEachZeroIsListedWithItsCause(t *testing.T) {
	wrong := grader.CaseResult{Name: "first", Verdict: grader.WrongAnswer, Line: 2, Expected: "OK", Actual: "ok\x1b"}
	hidden := grader.CaseResult{Name: "secret", Hidden: true, Verdict: grader.WrongAnswer, Line: 1, Expected: "secret", Actual: "secret"}
	crash := grader.CaseResult{Verdict: grader.RunTimeError}
	for want, result := range map[string]grader.Result{
		"a.c:3: error: expected ';'":                  {Verdict: grader.CompileFailed, Build: &grader.Build{Output: "In main:\na.c:3: error: expected ';'\n"}},
		"No module named 'absent'":                    {Verdict: grader.RunTimeError, Cases: []grader.CaseResult{crash}, QuotedError: &grader.QuotedError{Message: "No module named 'absent'"}},
		`line 2 of first is "ok␛", expected "OK"`:     {Verdict: grader.WrongAnswer, Cases: []grader.CaseResult{hidden, wrong}},
		"Ann (7): wrong answer":                       {Verdict: grader.WrongAnswer, Cases: []grader.CaseResult{hidden}},
		"time limit exceeded; used more than 1 s CPU": {Verdict: grader.TimeLimitExceeded, Cases: []grader.CaseResult{{Verdict: grader.TimeLimitExceeded, Reason: "used more than 1 s CPU"}}},
	} {
		result.ID, result.Name = "7", "Ann"
		got := attentionOf(result)
		if len(got) != 1 || !strings.HasSuffix(got[0].Entries[0].Text, want) || got[0].Entries[0].Command("out") != "isrgrade decide out 7 --accept" {
			t.Errorf("the list is %+v; want one entry that ends with %q", got, want)
		}
	}
}

func TestWithResultsAlonePointsSettleAnEntryButADeductionDoesNot(t *testing.T) {
	result := grader.Result{ID: "7", Verdict: grader.WrongAnswer, GradedScore: new(grader.Points), Doubts: []grader.Doubt{{Text: "which?"}}}
	if got := attentionOf(result); len(got) != 2 {
		t.Errorf("after a deduction the list is %+v; want the zero and the doubt", got)
	}
	result.PointsSet = true
	if got := attentionOf(result); len(got) != 0 {
		t.Errorf("after points the list is %+v; want nothing", got)
	}
}

func TestAnOverrideLineReadsBackAndIsSafeToPrint(t *testing.T) {
	text := rapid.StringOfN(rapid.OneOf(rapid.Rune(), rapid.RuneFrom([]rune("\"'\\\n\x1b\u202e\u2028\u0085 #:{}[],&*!<u0"))), 1, 12, -1)
	rapid.Check(t, func(t *rapid.T) {
		id := text.Draw(t, "id")
		entry := attentionOf(grader.Result{ID: id, Score: 1, MaxScore: 1, Doubts: []grader.Doubt{{Program: text.Draw(t, "program")}}})[0].Entries[0]
		var got struct{ Overrides map[string]map[string]string }
		if err := yaml.Unmarshal([]byte("overrides:\n  "+entry.Override+"\n"), &got); err != nil || got.Overrides[id]["reviewed"] != "true" {
			t.Fatalf("%q reads as %q (%v)", entry.Override, got.Overrides, err)
		}
		if all := entry.Override + entry.Text + entry.Command(id); all != wording.Visible(all) {
			t.Fatalf("%q is not safe to print", all)
		}
	})
}
