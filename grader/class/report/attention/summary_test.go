package attention

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

func attentionOf(r assessment.Assessment) Attention {
	return NeedsAttention(Index{Summaries: []summary.Summary{summary.Of(r)}})
}

func TestEachZeroIsListedWithItsCause(t *testing.T) {
	wrong := result.CaseResult{Name: "first", Verdict: result.WrongAnswer, Line: 2, Expected: "OK", Actual: "ok\x1b"}
	hidden := result.CaseResult{
		Name: "secret", Hidden: true, Verdict: result.WrongAnswer, Line: 1, Expected: "secret", Actual: "secret",
	}
	crash := result.CaseResult{Verdict: result.RunTimeError}
	for want, result := range map[string]assessment.Assessment{
		"a.c:3: error: expected ';'": {
			Build: &result.Build{Output: "In main:\na.c:3: error: expected ';'\n"},
			Grade: result.Grade{Verdict: result.CompileFailed},
		},
		"No module named 'absent'": {
			Grade:     result.Grade{Verdict: result.RunTimeError},
			Diagnosis: result.Diagnosis{Hints: result.HintList{{Quote: "No module named 'absent'"}}},
			Cases:     []result.CaseResult{crash},
		},
		`line 2 of first is "ok␛", expected "OK"`: {
			Grade: result.Grade{Verdict: result.WrongAnswer},
			Cases: []result.CaseResult{hidden, wrong},
		},
		"Ann (7): wrong answer": {
			Grade: result.Grade{Verdict: result.WrongAnswer},
			Cases: []result.CaseResult{hidden},
		},
		"time limit exceeded; used more than 1 s CPU": {
			Grade: result.Grade{Verdict: result.TimeLimitExceeded},
			Cases: []result.CaseResult{{Verdict: result.TimeLimitExceeded, Reason: "used more than 1 s CPU"}},
		},
	} {
		result.ID, result.Name = "7", "Ann"
		got := attentionOf(result)
		if len(got) != 1 || !strings.HasSuffix(got[0].Entries[0].Text, want) ||
			acceptCommand("out", got[0].Entries[0]) != "isrgrade decide out 7 --accept" {
			t.Errorf("the list is %+v; want one entry that ends with %q", got, want)
		}
	}
}

func TestAnEntryIsSafeToPrint(t *testing.T) {
	special := rapid.RuneFrom([]rune("\"'\\\n\x1b\u202e\u2028\u0085 #:{}[],&*!<u0"))
	text := rapid.StringOfN(rapid.OneOf(rapid.Rune(), special), 1, 12, -1)
	rapid.Check(t, func(t *rapid.T) {
		id := text.Draw(t, "id")
		entry := attentionOf(assessment.Assessment{
			ID:    id,
			Grade: result.Grade{Score: 1, MaxScore: 1}, Doubts: []result.Doubt{{Program: text.Draw(t, "program")}},
		})[0].Entries[0]
		if all := entry.Text + acceptCommand(id, entry); all != textfmt.Visible(all) {
			t.Fatalf("%q is not safe to print", all)
		}
	})
}

func TestARightProgramHasNoCauseOfZeroEvenIfNoCaseHasPoints(t *testing.T) {
	if got := summary.Of(assessment.Assessment{Verdict: result.Accepted, Notes: []string{"a note"}}).Cause; got != "" {
		t.Errorf("got %q", got)
	}
}

func TestOnlySettingsThatDifferFromTheAssignmentsAreNoted(t *testing.T) {
	for _, differs := range [][]string{nil, {"dialect"}} {
		got := summary.Of(assessment.Assessment{FolderSettings: &result.FolderSettings{Differs: differs}})
		if got.HasOtherSettings != (differs != nil) {
			t.Errorf("if %q differ: got %t", differs, got.HasOtherSettings)
		}
	}
}
