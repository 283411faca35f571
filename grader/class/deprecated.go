package class

import (
	"strings"

	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/journal"
	"isrgrade/grader/class/students"
	"isrgrade/grader/class/uploaded"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// This file keeps the names of earlier releases compiling.

// Deprecated: Use OtherSettingsError.
type OtherWayError = OtherSettingsError

// RefusedError reports that a submission must not be read, such as an unsafe archive.
//
// Deprecated: No function returns it. Such a submission gets the verdict compile_error.
type RefusedError struct {
	Subject, What, Remedy string
}

func (e *RefusedError) Error() string { return e.Subject + ": " + e.What + "; " + e.Remedy }

// RecordSheet stores in the output folder what a grade sheet says about the submissions, by id.
//
// Deprecated: Use [Gradebook.RememberPreview].
func (b Gradebook) RecordSheet(statuses map[string]report.Status) error {
	return b.RecordFill(report.SheetGaps{Statuses: statuses}, nil)
}

// RecordFill stores in the output folder what a grade sheet has shown: the status of each submission, the warnings for the
// instructor, and the sheet's students, who are given in named.
//
// Deprecated: Use [Gradebook.RememberPreview], which also brings the reports up to date.
func (b Gradebook) RecordFill(sheet report.SheetGaps, named []result.Result) error {
	return b.remember(decision.Sheet{Statuses: sheet.Statuses, Entries: sheet.Entries, Rows: b.rowsWithScores(named), IsPreview: true}, nil)
}

// RecordWritten stores in the output folder that a file with the given text has the final scores of the named students.
//
// Deprecated: Use [Gradebook.RememberFilled].
func (b *Gradebook) RecordWritten(file string, text []byte, command string, named []result.Result, tracks report.Tracks) error {
	return b.remember(decision.Sheet{Rows: b.rowsWithScores(named), Output: journal.HexDigest(string(text))}, tracks)
}

func (b Gradebook) rowsWithScores(named []result.Result) (rows uploaded.Rows) {
	points := map[string]*result.Points{}
	for _, r := range b.Results {
		points[r.ID] = &r.Score
	}
	for _, student := range named {
		rows = append(rows, uploaded.Row{Student: students.Student{ID: student.ID, Name: student.Name, Email: student.Email, Keys: student.Keys}, Grade: &uploaded.Grade{Points: points[student.ID]}})
	}
	return rows
}

// LastFill returns the statuses of submissions, and the warnings for the instructor, that the output folder still remembers
// from earlier grade sheets.
//
// Deprecated: [Gradebook.Index] includes it.
func (b Gradebook) LastFill() report.SheetGaps {
	return report.SheetGaps{Statuses: b.facts.Statuses, Entries: b.facts.SheetEntries, Earlier: true}
}

// Key identifies everything that a result depends on. Each field is a SHA-256 digest in hex.
//
// Deprecated: No function takes or returns a Key.
type Key journal.Key

// Changed names the parts in which two keys differ: "program", "cases", "limits or options",
// "grader", "tools" and, only if the cases are the same, "weights".
func (k Key) Changed(other Key) []string {
	return journal.PartNames(journal.Key(k).Diff(journal.Key(other)))
}

// KeepCloneIDs gives each submission its permanent id.
//
// Deprecated: Use [Memory.AssignIDs].
func (m *Memory) KeepCloneIDs(entries []Entry) { m.AssignIDs(entries) }

// Decide is like RecordDecision, but returns the state of the class in the fields of the last student.
//
// Deprecated: Use [RecordDecision].
func Decide(out string, request Request, tracks report.Tracks) ([]Decided, error) {
	decided, done, err := RecordDecision(out, request, tracks)
	if len(decided) > 0 {
		last := &decided[len(decided)-1]
		last.StaleSheets = strings.Join(done.Summary.StaleSheets, "\n")
		last.ChangedPages, last.EditedCSV = done.ChangedPages, done.EditedCSV
	}
	return decided, err
}
