package class

import (
	"slices"

	"isrgrade/grader/gradebook"
	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// This file connects the results of a class to the grade sheets of a learning platform.

// SheetOptions returns the options with what the class knows about the students of a sheet.
func (b Gradebook) SheetOptions(options gradebook.Options) gradebook.Options {
	options.Ungraded, options.NoProgram, options.Gone, options.AbsentID = b.Ungraded, b.HandedInNoProgram(), b.Gone, b.AbsentIDs()
	options.Resubmission = resubmissionFunc(b.facts.Rows, b.Notices.Decisions)
	options.Known = b.facts.Rows
	options.FindID = func(name string) (string, error) {
		student, err := b.find(name)
		return student.ID, err
	}
	return options
}

// RememberPreview stores in the output folder what a sheet says about the students, but not its grades, since nobody will
// upload them. Like the two methods below, it brings the reports up to date, and b even if it fails.
func (b *Gradebook) RememberPreview(filling gradebook.Filling, tracks report.Tracks) error {
	return b.remember(previewedSheet(filling), tracks)
}

// RememberFilled stores in the output folder that a download was filled and written to a file. From then on, the class lists
// everyone whose final score is not the grade in that file.
func (b *Gradebook) RememberFilled(download []byte, filling gradebook.Filling, tracks report.Tracks) error {
	return b.remember(filledSheet(download, filling), tracks)
}

// RememberVerified stores in the output folder the grades that a download from the platform has.
func (b *Gradebook) RememberVerified(verified gradebook.Filling, tracks report.Tracks) error {
	return b.remember(verifiedSheet(verified), tracks)
}

func (b *Gradebook) remember(sheet decision.Sheet, tracks report.Tracks) error {
	scores := b.Index().Scores()
	b.facts.Sheets = b.facts.With(sheet, scores)
	b.Notices.Sheets = b.facts.Sheets
	if b.out == "" {
		return nil
	}
	_, err := edit(b.out, tracks, func(s *session, m manifest.Run) (manifest.Run, error) {
		s.facts.Sheets = s.facts.With(sheet, scores) // another command may have changed them since b was read
		return m, nil
	})
	return err
}

// HasFilled reports whether a download with this content was filled and written before.
func (b Gradebook) HasFilled(download []byte) bool {
	return slices.Contains(b.facts.Downloads, sheetDigest(download))
}

// HasWritten reports whether a file has the content of a filled sheet that the output folder remembers.
func (b Gradebook) HasWritten(file string) bool {
	text, err := folder.ReadRegularFile(file)
	return err == nil && slices.Contains(b.facts.Outputs, sheetDigest(text))
}

// IsFilledFile reports whether a verified sheet is a file that was filled from this output folder, and no download.
func (b Gradebook) IsFilledFile(file string, verified gradebook.Filling) bool {
	return isFilledOutput(b.facts.Sheets, file, verified.Text, verified.HasExportedNumbers)
}

// AbsentIDs returns a function that gives the id under which the output folder knows a student of a grade sheet who has
// no submission.
func (b Gradebook) AbsentIDs() func(result.Result) string {
	return absentIDFunc(b.run.Entries, toStored(Recall(b.out).storedRoster().missingEntries(b.run.Roster)))
}
