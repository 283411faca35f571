package manifest

import (
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/result"
)

func TestHowTheReportsDescribeADecision(t *testing.T) {
	type set = decision.Adjustment
	for _, test := range []struct {
		name         string
		command      set
		choice, does string
	}{
		{"a deduction with a note", set{Deduct: new(result.Points(500)), Note: "late"}, "", "5 points deducted"},
		{"an acceptance", set{Reviewed: true}, "", "accepted"},
		{"a chosen program", set{Program: "b.c"}, "b.c", "graded b.c"},
		{"it is gone", set{Program: "b.c"}, "", "the submission no longer has b.c"},
	} {
		t.Run(test.name, func(t *testing.T) {
			m := Manifest{Submissions: classOf("ada zoe")}
			m.Submissions[0].Choice = test.choice
			store := decision.Store{}.Clone()
			store.Add(decision.Record{Kind: decision.Commanded, Student: m.Submissions[0], Adjustment: test.command})
			if got := m.Decisions(store)["ada"].Does; got != test.does {
				t.Errorf("got %q, want %q", got, test.does)
			}
		})
	}
}
