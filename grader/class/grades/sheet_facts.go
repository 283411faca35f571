package grades

import (
	"path/filepath"

	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/journal"
)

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
		sheet.Output = session.SheetDigest(filled.Text)
		return sheet
	}
	sheet := filled.Record
	if filled.Text == nil { // no cell changes, and no file was written
		return sheet
	}
	sheet.Download, sheet.Output = session.SheetDigest(download), session.SheetDigest(filled.Text)
	sheet.NamedOutput = namedSheetDigest(filled.File, filled.Text)
	if filled.IsPartial {
		sheet.NamedOutput = namedSheetDigest(anyFileName, filled.Text)
	}
	return sheet
}

// anyFileName replaces the name of a file that lacks rows or columns, since no platform exports such a file under any
// name.
const anyFileName = "*"

func namedSheetDigest(file string, text []byte) string {
	return journal.HexDigest(filepath.Base(file) + "\n" + string(text))
}
