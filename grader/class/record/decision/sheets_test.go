package decision

import (
	"testing"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
)

func rowsOf(id, name string) uploaded.Rows {
	return uploaded.Rows{{ID: id, Name: name}}
}

func TestWhoIsListedAsNotInTheSheet(t *testing.T) {
	for _, test := range []struct {
		name    string
		rows    uploaded.Rows
		entries []Entry
		want    bool
	}{
		{
			"Ada has no row",
			rowsOf("ben", "Ben"),
			[]Entry{{Kind: KindNotInSheet, ID: "ada"}, {Kind: KindMatch, ID: "ada", Detail: "why"}}, true,
		},
		{"Ada has a row", rowsOf("ada", "Ada"), nil, false},
		{"Ada has an anonymous row", rowsOf("ada", ""), nil, false},
		{"nobody has a row", nil, nil, false},
		{
			"Ada is already listed with a reason",
			rowsOf("ben", "Ben"),
			[]Entry{{Kind: KindNotInSheet, ID: "ada", Detail: "why"}, {Kind: KindMatch, ID: "ada"}}, false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			sheet := Sheet{Rows: test.rows, Entries: test.entries}
			got := sheet.notInSheetEntries([]students.Person{{ID: "ada", Name: "Ada"}}) != nil
			if got != test.want {
				t.Errorf("adds an entry for Ada: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhichEntriesOutliveTheNextSheet(t *testing.T) {
	for _, test := range []struct {
		name           string
		kind           EntryKind
		inSheet, known uploaded.Rows
		want           bool
	}{
		{"the sheet is another section's", KindNoSubmission, nil, rowsOf("ada", ""), true},
		{"the sheet has Ada", KindNoSubmission, rowsOf("ada", ""), rowsOf("ada", ""), false},
		{"Ada lacked a row, which is worked out anew", KindNotInSheet, nil, rowsOf("ada", ""), false},
		{"Ada has handed in, and has another id", KindNoSubmission, nil, nil, false},
		{"a doubtful match has no row", KindMatch, nil, nil, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := Sheets{SheetEntries: []Entry{{Kind: test.kind, ID: "ada"}}}
			if got := s.remainingEntries(Sheet{Rows: test.inSheet}, test.known) != nil; got != test.want {
				t.Errorf("the entry remains: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestARunReplacesWhatASheetSaidOfOlderWork(t *testing.T) {
	type kept struct{ status, entry bool }
	for _, test := range []struct {
		name      string
		last, now Facts
		want      kept
	}{
		{"nothing has changed", Facts{Files: "1"}, Facts{Files: "1"}, kept{status: true, entry: true}},
		{"there are still no files", Facts{}, Facts{}, kept{status: true, entry: true}},
		{
			"the roster has a new status",
			Facts{Files: "1"}, Facts{Files: "1", Late: late.FromCell("late")}, kept{entry: true},
		},
		{"the score has changed", Facts{Files: "1"}, Facts{Files: "1", Score: "50"}, kept{status: true}},
		{"the files are gone", Facts{Files: "1"}, Facts{}, kept{}},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := Sheets{Statuses: map[string]Status{"ada": {}}, SheetEntries: []Entry{{ID: "ada"}}}
			s = s.afterRun(map[string]Facts{"ada": test.last}, map[string]Facts{"ada": test.now})
			if got := (kept{len(s.Statuses) > 0, len(s.SheetEntries) > 0}); got != test.want {
				t.Errorf("kept: got %+v, want %+v", got, test.want)
			}
		})
	}
}

func TestAReasonAgainstAZeroEndsWhenItsSubmissionChanges(t *testing.T) {
	entry := Entry{Kind: KindNoSubmission, ID: "eve", DependsOn: "smith"}
	s := Sheets{SheetEntries: []Entry{entry.Saying(Message{Student: "Eve", Problem: "no zero"})}}
	for changed, want := range map[string]string{"smith": "Eve", "ada": "Eve: no zero"} {
		if got := s.afterRun(nil, map[string]Facts{changed: {Files: "1"}}).SheetEntries[0].Text; got != want {
			t.Errorf("after new files of %s, the entry is %q; want %q", changed, got, want)
		}
	}
}
