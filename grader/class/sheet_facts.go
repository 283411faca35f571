package class

import (
	"path/filepath"
	"slices"

	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/gradebook"
	"isrgrade/grader/class/journal"
	"isrgrade/grader/class/students"
	"isrgrade/grader/result"
)

// This file converts between what an output folder stores about grade sheets and the types of package gradebook. It builds the
// callbacks of [gradebook.Options], and turns a [gradebook.Filling] into the data to store. It does no I/O.

// absentIDFunc returns the function for [gradebook.Options.AbsentID], given the submissions of a run and the students
// of the roster who have no submission.
func absentIDFunc(all, missing []students.Student) func(students.Student) string {
	submissions := students.NewDirectory(slices.DeleteFunc(slices.Clone(all), students.Student.IsAbsent))
	absent := students.NewDirectory(missing)
	return func(student students.Student) string {
		if submissions.Has(student.ID) {
			student.ID = students.OtherID(student.ID)
		}
		return absent.CurrentID(student)
	}
}

// verifiedSheet returns what the output folder stores of a grade sheet that was verified: the warnings for the instructor, the
// students' rows, and whether each submission is late or a draft. Only Moodle's worksheet has that last information.
func verifiedSheet(filling gradebook.Filling) decision.Sheet {
	sheet := decision.Sheet{Entries: filling.Entries, Rows: filling.Rows, Statuses: map[string]decision.Status{}}
	sheet.Digest = filling.Digest
	sheet.LateWarnings = map[string]result.Points{}
	for _, d := range filling.LateDeductions {
		sheet.LateWarnings[d.ID] = d.LateDeduction
	}
	if !filling.HasStatus && len(filling.Late) == 0 {
		return sheet
	}
	for id := range filling.Names {
		isDraft := slices.ContainsFunc(filling.Drafts, func(p students.Person) bool { return p.ID == id })
		sheet.Statuses[id] = decision.Status{Late: filling.Late[id], Draft: isDraft, MayBeLate: filling.MayBeLate[id]}
	}
	// The status of a reopened attempt says nothing about the graded one, so what earlier sheets have said stays.
	for _, row := range filling.Rows {
		if row.Submission.IsReopened {
			delete(sheet.Statuses, row.ID)
		}
	}
	return sheet
}

// previewedSheet is like [verifiedSheet] for a filled sheet that nobody will upload.
func previewedSheet(filling gradebook.Filling) decision.Sheet {
	sheet := verifiedSheet(filling)
	sheet.IsPreview = true
	return sheet
}

// filledSheet is like [verifiedSheet] for a download that was filled and written to a file.
func filledSheet(download []byte, filling gradebook.Filling) decision.Sheet {
	if filling.Doubts != nil {
		return previewedSheet(filling)
	}
	if filling.IsRoster { // nobody uploads this list, so it says nothing about the grades on a platform
		sheet := previewedSheet(filling)
		sheet.Output = sheetDigest(filling.Text)
		return sheet
	}
	sheet := verifiedSheet(filling)
	if filling.Text == nil { // no cell changes, and no file was written
		return sheet
	}
	sheet.Download, sheet.Output = sheetDigest(download), sheetDigest(filling.Text)
	sheet.NamedOutput = namedSheetDigest(filling.File, filling.Text)
	if filling.IsPartial {
		sheet.NamedOutput = namedSheetDigest(anyFileName, filling.Text)
	}
	return sheet
}

// anyFileName replaces the name of a file that lacks rows or columns, since no platform exports such a file under any name.
const anyFileName = "*"

func namedSheetDigest(file string, text []byte) string {
	return journal.HexDigest(filepath.Base(file) + "\n" + string(text))
}

// isFilledOutput reports whether a file with the given name and text is a sheet that "grades fill" wrote, rather than a
// download from the platform. After an upload, the platform's export can have exactly the same bytes as the filled sheet. So
// if mayBeExport is set, because the text is formatted like an export, the file's name must match as well.
func isFilledOutput(known decision.Sheets, file string, text []byte, mayBeExport bool) bool {
	if slices.Contains(known.Outputs, namedSheetDigest(file, text)) || slices.Contains(known.Outputs, namedSheetDigest(anyFileName, text)) {
		return true
	}
	return !mayBeExport && slices.Contains(known.Outputs, sheetDigest(text)) && !slices.Contains(known.Downloads, sheetDigest(text))
}

// sheetDigest identifies the content of a sheet.
func sheetDigest(text []byte) string { return journal.HexDigest(string(text)) }
