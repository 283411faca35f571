package session

import (
	"testing"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
)

func TestNoPageIsAddressedToANumberThatMayBeAGroups(t *testing.T) {
	t.Parallel()
	cy := uploaded.Snapshot{Participant: "4"}
	for name, test := range map[string]struct {
		id, group, want string
		members         []students.Member
	}{
		"no groups":                    {id: "4", want: "4"},
		"a group in the worksheet":     {id: "4", group: "Red"},
		"a group's submission":         {id: "4", members: []students.Member{{ID: "7"}}},
		"a submission with the number": {id: students.OtherID("4")},
	} {
		rows := uploaded.Rows{{ID: test.id, Snapshot: cy}, {ID: "7", Snapshot: uploaded.Snapshot{Group: test.group}}}
		got := participantNumbers(rows, []students.Student{{ID: "7", Members: test.members}})[test.id]
		if got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
