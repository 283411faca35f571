package class

import (
	"path/filepath"
	"slices"

	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
)

// This file turns a [sheetroute.Result] into the data that an output folder stores. It does no I/O.

// absentIDFunc returns the function for [gradeplan.ClassWork.AbsentID], given the submissions of a run and the students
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

// previewedSheet returns what is stored of a filled sheet that nobody will upload.
func previewedSheet(filled sheetroute.Result) decision.Sheet {
	sheet := filled.Record
	sheet.IsPreview = true
	return sheet
}

// filledSheet returns what is stored of a download that was filled and written to a file.
func filledSheet(download []byte, filled sheetroute.Result) decision.Sheet {
	if filled.Doubts != nil {
		return previewedSheet(filled)
	}
	if filled.IsRoster { // nobody uploads this list, so it says nothing about the grades on a platform
		sheet := previewedSheet(filled)
		sheet.Output = sheetDigest(filled.Text)
		return sheet
	}
	sheet := filled.Record
	if filled.Text == nil { // no cell changes, and no file was written
		return sheet
	}
	sheet.Download, sheet.Output = sheetDigest(download), sheetDigest(filled.Text)
	sheet.NamedOutput = namedSheetDigest(filled.File, filled.Text)
	if filled.IsPartial {
		sheet.NamedOutput = namedSheetDigest(anyFileName, filled.Text)
	}
	return sheet
}

// anyFileName replaces the name of a file that lacks rows or columns, since no platform exports such a file under any name.
const anyFileName = "*"

func namedSheetDigest(file string, text []byte) string {
	return journal.HexDigest(filepath.Base(file) + "\n" + string(text))
}

// sheetDigest identifies the content of a sheet.
func sheetDigest(text []byte) string { return journal.HexDigest(string(text)) }
