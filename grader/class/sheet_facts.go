// Package sheets connects what an output folder knows to the grade sheets of a learning platform, in both directions.
// It does no I/O.
package sheets

import (
	"path/filepath"
	"slices"

	"isrgrade/grader/gradebook"
	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/statefile"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/result"
)

// Resubmission returns the function for [gradebook.Options.Resubmission].
func Resubmission(rows uploaded.Rows, decisions map[string]decision.Decision) func(uploaded.Row) string {
	update := rows.Updater()
	return func(row uploaded.Row) string {
		row = update(row)
		if !row.Submission.IsNewer || slices.Contains(decisions[row.ID].Evaluate().Settled, decision.ResubmissionKey(row)) {
			return ""
		}
		return row.Submission.Describe()
	}
}

// AbsentID returns the function for [gradebook.Options.AbsentID], given the entries of a run and the students of the
// roster who have no submission.
func AbsentID(entries, missing []students.Student) func(result.Result) string {
	submissions := slices.DeleteFunc(slices.Clone(entries), students.Student.IsAbsent)
	return func(r result.Result) string {
		student := students.Student{ID: r.ID, Name: r.Name, Email: r.Email, Keys: r.Keys}
		if students.Index(submissions, student.ID) >= 0 {
			student.ID = students.OtherID(student.ID)
		}
		return students.CurrentID(student, missing)
	}
}

// Verified returns the entries and rows of a sheet, and what it says about each submission. Only Moodle's says anything.
func Verified(filling gradebook.Filling) decision.Sheet {
	sheet := decision.Sheet{Entries: filling.Entries, Rows: filling.Rows, Statuses: map[string]decision.Status{}}
	if !filling.HasStatus && len(filling.Late) == 0 {
		return sheet
	}
	for id := range filling.Names {
		isDraft := slices.ContainsFunc(filling.Drafts, func(p result.Person) bool { return p.ID == id })
		sheet.Statuses[id] = decision.Status{Late: filling.Late[id], Draft: isDraft}
	}
	return sheet
}

// Previewed is like [Verified] for a filled sheet that nobody will upload.
func Previewed(filling gradebook.Filling) decision.Sheet {
	sheet := Verified(filling)
	sheet.IsPreview = true
	return sheet
}

// Filled is like [Verified] for a download that was filled and written to a file.
func Filled(download []byte, filling gradebook.Filling) decision.Sheet {
	sheet := Verified(filling)
	sheet.Download, sheet.Output = Digest(download), Digest(filling.Text)
	sheet.NamedOutput = namedDigest(filling.File, filling.Text)
	return sheet
}

func namedDigest(file string, text []byte) string {
	return statefile.HexDigest(filepath.Base(file) + "\n" + string(text))
}

// IsOutput reports whether a file is one that was filled, and so no download. A platform's export can have the very bytes
// that were uploaded, so a file that may be one counts only under the name that it was written with.
func IsOutput(known decision.Sheets, file string, text []byte, mayBeExport bool) bool {
	if slices.Contains(known.Outputs, namedDigest(file, text)) {
		return true
	}
	return !mayBeExport && slices.Contains(known.Outputs, Digest(text)) && !slices.Contains(known.Downloads, Digest(text))
}

// Digest identifies the content of a sheet.
func Digest(text []byte) string { return statefile.HexDigest(string(text)) }
