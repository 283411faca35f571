package decision

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/record/uploaded"
)

func TestWhatACommandSettles(t *testing.T) {
	newer := uploaded.SubmissionState{IsNewer: true}
	inMoodle := func(id string, work uploaded.SubmissionState) event {
		return func(f *adasFolder) { f.Rows = uploaded.Rows{{ID: id, Submission: work}} }
	}
	otherSection := func(f *adasFolder) {
		f.SheetEntries = []Entry{
			{Kind: KindNotInSheet, ID: "ada"}, {Kind: KindMatch, ID: "ada"},
			{Kind: KindUnfilled, ID: "ada", NotDismissible: true},
			{Kind: KindNotInSheet, ID: "ben"}, {Kind: KindUnfilled, ID: "ben"},
		}
	}
	for _, test := range []struct {
		name    string
		history []event
		want    string
	}{
		{"points settle a zero", []event{decide(give85)}, "zero"},
		{"deductions do not settle a zero", []event{decide(deduct10), decide(deduct10)}, ""},
		{"a deduction follows an accepted zero", []event{decide(accept), decide(deduct10)}, "zero"},
		{
			"a deduction follows a zero that was accepted for other files",
			[]event{decide(accept), resubmit, decide(deduct10)}, "",
		},
		{
			"accepting settles newer work",
			[]event{inMoodle("ada", newer), decide(accept)}, "zero+" + ResubmissionKey(uploaded.Row{}),
		},
		{"points do not settle newer work", []event{inMoodle("ada", newer), decide(give85)}, "zero"},
		{"only Ben has newer work", []event{inMoodle("ben", newer), decide(accept)}, "zero"},
		{"nobody has newer work", []event{inMoodle("ada", uploaded.SubmissionState{}), decide(accept)}, "zero"},
		{"Ada is in another section", []event{otherSection, decide(accept)}, "zero+" + string(KindMatch)},
		{
			"the missing row is Ada's last open entry",
			[]event{otherSection, decide(accept), decide(accept)}, "zero+" + KeyNotInSheet + "+" + string(KindMatch),
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			facts := folderAfter(test.history...).Commands["ada"].Facts
			if got := strings.Join(slices.Concat(facts.Entries, facts.SheetEntries), "+"); got != test.want {
				t.Errorf("settled entries: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhenADeductionIsLost(t *testing.T) {
	for _, test := range []struct {
		name    string
		history []event
		want    bool
	}{
		{"points replace a deduction", []event{decide(deduct10), decide(give85)}, true},
		{
			"points follow an undone deduction",
			[]event{decide(deduct10), record(Record{Kind: Undone}), decide(give85)}, false,
		},
		{
			"points replace the deduction of an old override",
			[]event{record(Record{Kind: Overridden, Adjustment: deduct10}), decide(give85)}, true,
		},
		{
			"that override had been removed",
			[]event{
				record(Record{Kind: Overridden, Adjustment: deduct10}), record(Record{Kind: Overridden}),
				decide(give85),
			},
			false,
		},
		{"the deduction still applies", []event{decide(deduct10)}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := folderAfter(test.history...).LostDeduction("ada", 0) != nil; got != test.want {
				t.Errorf("is lost: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhatTheHistorySays(t *testing.T) {
	for _, test := range []struct {
		name   string
		record Record
		want   string
	}{
		{"a command sets points", Record{Kind: Commanded, Adjustment: give85}, "score set to 85"},
		{"a command from a copy", Record{Kind: Commanded, Adjustment: give85, From: "copy"}, "score set to 85"},
		{
			"a command sets points and removes the note",
			Record{Kind: Commanded, Adjustment: give85, ClearsNote: true}, "score set to 85, note removed",
		},
		{"a command removes the note", Record{Kind: Commanded, ClearsNote: true}, "note removed"},
		{"a command changes the note", Record{Kind: Commanded, Adjustment: note}, `note changed ("a")`},
		{"an override with a note", Record{Kind: Overridden, Adjustment: note}, `a note ("a")`},
		{"an override from a copy", Record{Kind: Overridden, Adjustment: note, From: "copy"}, `a note ("a")`},
		{"a removed override", Record{Kind: Overridden}, "removed"},
		{"an undo with a time", Record{Kind: Undone, Time: time.Unix(1, 0)}, "undone"},
		{"an undo without a time", Record{Kind: Undone}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.record.Student.ID = "ada"
			stored := Store{State: Fold([]Record{test.record})}
			_, got, _ := strings.Cut(cmp.Or(stored.DescribeHistory("ada", 0)...), ": ")
			if got != test.want {
				t.Errorf("history: got %q, want %q", got, test.want)
			}
		})
	}
}
