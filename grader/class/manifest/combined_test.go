package manifest

import (
	"testing"

	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/students"
	"isrgrade/grader/result"
)

func TestWhatACommandAndAnOverrideDecideTogether(t *testing.T) {
	type set = decision.Adjustment
	five := new(result.Points(500))
	for _, test := range []struct {
		name              string
		command, override set
		accepts           bool // The command was given after the override was written.
		choice, does      string
		reviewed, warns   bool
	}{
		{name: "an override", override: set{Deduct: five}, does: "5 points deducted"},
		{name: "a reviewed one", override: set{Reviewed: true}, does: "reviewed", reviewed: true},
		{
			name: "an accepted one", command: set{Reviewed: true}, override: set{Note: "late"}, accepts: true,
			does: "reviewed", reviewed: true,
		},
		{
			name: "a command, and a later note", command: set{Deduct: five}, override: set{Note: "late"},
			does: "5 points deducted", reviewed: true,
		},
		{
			name: "a deduction with a note", command: set{Deduct: five, Note: "late"},
			does: "5 points deducted", reviewed: true,
		},
		{name: "an acceptance", command: set{Reviewed: true}, does: "accepted", reviewed: true},
		{
			name: "a command has chosen a program", command: set{Program: "b.c"}, choice: "b.c",
			does: "graded b.c", reviewed: true,
		},
		{name: "a chosen program", override: set{Program: "b.c"}, choice: "b.c", does: "graded b.c"},
		{name: "it is gone", override: set{Program: "b.c"}, does: "the submission no longer has b.c"},
		{
			name: "the key is one member", override: set{Deduct: five, Key: "Ada"}, does: "5 points deducted",
			warns: true,
		},
		{
			name: "and that is accepted", command: set{Reviewed: true}, override: set{Deduct: five, Key: "Ada"},
			accepts: true, does: "5 points deducted", reviewed: true,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			m := Manifest{Submissions: classOf("team zoe"), Overrides: decision.Overrides{}}
			m.Submissions[0].Members = []students.Member{{Name: "Ada"}, {Name: "Ben"}}
			m.Submissions[0].Choice = test.choice
			command := decision.Record{Kind: decision.Commanded, Student: m.Submissions[0], Adjustment: test.command}
			if test.accepts {
				command.AcceptedOverride = test.override
			}
			store := decision.Store{}.Clone()
			if test.command != (set{}) {
				store.Add(command)
			}
			if test.override != (set{}) {
				m.Overrides["team"] = test.override
				store.Overrides["team"] = decision.Record{Adjustment: test.override}
			}
			got := m.Decisions(store)["team"]
			if got.Does != test.does || got.Reviewed != test.reviewed || (got.OneMember != "") != test.warns {
				t.Errorf("got %+v", got)
			}
		})
	}
}
