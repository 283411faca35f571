package decision

import (
	"testing"

	"isrgrade/grader/class/record/students"
)

func TestARunUpdatesTheScoreOfAChosenProgram(t *testing.T) {
	useChoice := func(f *adasFolder) { f.run.Programs = f.Programs() }
	for _, test := range []struct {
		name    string
		history []event
		want    string
	}{
		{"the chosen program is graded", []event{decide(choose), useChoice, rescore, batch}, "50"},
		{"the chosen program is not graded yet", []event{decide(choose), rescore, batch}, "0"},
		{"no program was chosen", []event{decide(accept), rescore, batch}, "0"},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := folderAfter(test.history...).Commands["ada"].Facts.Score; got != test.want {
				t.Errorf("score of the command: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestDecisionsFollowADigestThatAnUpgradeChanges(t *testing.T) {
	for _, test := range []struct {
		name    string
		history []event
		want    string
	}{
		{"the decision is for the current files", []event{batch, decide(accept)}, "new"},
		{"the decision is for earlier files", []event{batch, decide(accept), resubmit, batch}, "1"},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := folderAfter(test.history...)
			f.UpdateDigest(students.Student{ID: "ada"}, "new", Stamp{})
			if got := f.Commands["ada"].Facts.Files; got != test.want {
				t.Errorf("files of the command: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestACommandFollowsAStudentToANewID(t *testing.T) {
	pointsForOldID := record(Record{Kind: Commanded, Student: students.Student{ID: "501"}, Adjustment: give85})
	move := record(Record{Kind: Moved, FormerID: "501"})
	for _, test := range []struct {
		name    string
		history []event
		want    string
	}{
		{"only the old id has a decision", []event{pointsForOldID, move}, "score set to 85"},
		{"the new id has a decision of its own", []event{pointsForOldID, decide(accept), move}, "accepted"},
		{"neither id has a decision", []event{move}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := folderAfter(test.history...).Commands["ada"].Describe(); got != test.want {
				t.Errorf("command: got %q, want %q", got, test.want)
			}
		})
	}
}
