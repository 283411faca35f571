package decision

import (
	"testing"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/result"
	"isrgrade/internal/tabletest"
)

func rowsOf(id, name string) uploaded.Rows {
	return uploaded.Rows{{Student: students.Student{ID: id, Name: name}}}
}

func TestWhoIsListedAsNotInTheSheet(t *testing.T) {
	var sheet Sheet
	row := tabletest.New(t, func() { sheet = Sheet{Rows: rowsOf("ben", "Ben")} }, func() bool {
		return sheet.notInSheetEntries([]result.Person{{ID: "ada", Name: "Ada"}}) != nil
	})
	entry := func(kind EntryKind, detail string) func() {
		return func() { sheet.Entries = append(sheet.Entries, Entry{Kind: kind, ID: "ada", Detail: detail}) }
	}
	row("Ada has no row", true, entry(KindNotInSheet, ""), entry(KindMatch, "why"))
	row("she has one", false, func() { sheet.Rows = rowsOf("ada", "Ada") })
	row("it is anonymous", false, func() { sheet.Rows = rowsOf("ada", "") })
	row("nobody has one", false, func() { sheet.Rows = nil })
	row("she is listed with a reason", false, entry(KindNotInSheet, "why"), entry(KindMatch, ""))
}

func TestWhichEntriesOutliveTheNextSheet(t *testing.T) {
	var kind EntryKind
	var sheet Sheet
	var known uploaded.Rows
	row := tabletest.New(t, func() { kind, sheet, known = KindNoSubmission, Sheet{}, rowsOf("ada", "") }, func() bool {
		return Sheets{SheetEntries: []Entry{{Kind: kind, ID: "ada"}}}.remainingEntries(sheet, known) != nil
	})
	row("the sheet is another section's", true)
	row("it has Ada", false, func() { sheet.Rows = known })
	row("she lacked a row, which is worked out anew", false, func() { kind = KindNotInSheet })
	row("she has handed in, and has another id", false, func() { known = nil })
	row("a doubtful match has no row", true, func() { kind, known = KindMatch, nil })
}

func TestARunReplacesWhatASheetSaidOfOlderWork(t *testing.T) {
	type kept struct{ status, entry bool }
	var last, now Facts
	row := tabletest.New(t, func() { last, now = Facts{Files: "1"}, Facts{Files: "1"} }, func() kept {
		s := Sheets{Statuses: map[string]Status{"ada": {}}, SheetEntries: []Entry{{ID: "ada"}}}
		s = s.afterRun(map[string]Facts{"ada": last}, map[string]Facts{"ada": now})
		return kept{len(s.Statuses) > 0, len(s.SheetEntries) > 0}
	})
	row("nothing has changed", kept{true, true})
	row("there are still no files", kept{true, true}, func() { last.Files, now.Files = "", "" })
	row("the roster has a new status", kept{entry: true}, func() { now.Late = "late" })
	row("another score", kept{status: true}, func() { now.Score = "50" })
	row("the files are gone", kept{}, func() { now.Files = "" })
}
