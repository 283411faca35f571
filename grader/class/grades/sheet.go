package grades

import (
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/report"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// This file connects the results of a class to the grade sheets of a learning platform.

// Class returns the assessments, and what else the output folder knows of the students' work.
func (b Grades) Class() gradeplan.ClassWork {
	roster := b.storedRoster()
	missing := roster.Listed().Missing(b.Run.Roster)
	return gradeplan.ClassWork{
		Results: b.Results, Ungraded: b.Ungraded, InOtherShards: b.InOtherShards(), NewWork: b.ungradedWork(),
		NoProgram: slices.Concat(b.typedNow, b.HandedInNoProgram()), Gone: b.Gone, Missing: missing,
		AbsentID: session.AbsentIDFunc(b.Run.Submissions, missing),
		Observed: b.Index().ClassFacts,
		FindID: func(name string) (string, error) {
			student, err := b.find(name, roster)
			return student.ID, err
		},
	}
}

// GradeHistory returns what the output folder remembers of the platform's grades.
func (b Grades) GradeHistory() gradeplan.History {
	return gradeplan.History{Rows: b.Store.Rows, HadPoints: b.Store.HadPoints(), LateWarnings: b.Store.LateWarnings}
}

// FillSheet fills or verifies a sheet. It completes the options with the class and its history.
func (b Grades) FillSheet(sheet *sheetroute.Sheet, options sheetroute.Options) (sheetroute.Result, error) {
	history := b.GradeHistory()
	history.WasWritten = options.WasWritten
	options.ClassWork = b.Class()
	options.History = history
	options.ReadBefore = b.Store.Read
	return sheet.Fill(options)
}

// HowToEnd returns the commands that end a hold. Any one suffices, unless it has several reasons.
func (b Grades) HowToEnd(hold attention.Hold) []attention.Choice {
	choices := hold.Choices(b.out)
	var batch attention.Choice
	switch {
	case hold.Folder() != "" || hold.AwaitsDownload() && b.Run.IsFromMoodle:
		batch.Text = "to grade it:"
		batch.Command = suggest.Command("batch %s", b.batchArgs(hold.Folder()))
	case hold.AwaitsDownload() && b.out != "" && b.Run.Folder != "":
		download := shortPath(b.Run.Folder)
		batch.Text = "to grade it, save the new download in place of " + download + ", and run:"
		batch.Command = suggest.Example("batch %s", b.batchArgs(download))
	default:
		return choices
	}
	return slices.Insert(choices, 0, textfmt.MapStrings(batch, textfmt.Visible))
}

// batchArgs returns the arguments with which batch grades the given submissions into the output folder. For
// "" and for the folder's own mirror, it reads Moodle.
func (b Grades) batchArgs(submissions string) (args []string) {
	if submissions == "" || osfile.SameFile(submissions, collect.MirrorOf(b.out)) {
		return []string{"-o", b.out}
	}
	if b.newerRoster != "" {
		args = append(args, "--roster", b.newerRoster)
	}
	args = append(args, submissions, "-o", b.out)
	if !b.Run.Shard.IsWhole() {
		args = append(args, "--shard", b.Run.Shard.String())
	}
	return args
}

// RememberPreview is for a sheet that was filled only as a preview. It stores in the output folder what the sheet says about
// the students, but not the filled grades, since nobody will upload them. Like [Grades.RememberFilled] and
// [Grades.RememberVerified], it also rewrites the reports, and it updates b even if writing to the folder fails.
func (b *Grades) RememberPreview(filled sheetroute.Result, tracks report.Tracks) error {
	return b.Remember(b.withLast(previewedSheet(filled), filled), tracks)
}

// RememberFilled stores in the output folder that a grade sheet was filled and written to a file. The argument download is the
// sheet's content before filling. From then on, the reports list every student whose final score differs from the grade in
// that file.
func (b *Grades) RememberFilled(download []byte, filled sheetroute.Result, tracks report.Tracks) error {
	return b.Remember(b.withLast(filledSheet(download, filled), filled), tracks)
}

// RememberVerified stores in the output folder which grades the platform has, as shown by a grade sheet that was downloaded
// and verified.
func (b *Grades) RememberVerified(verified sheetroute.Result, tracks report.Tracks) error {
	b.forgetRescored(verified.Report)
	return b.Remember(b.withLast(verified.Record, verified), tracks)
}

// forgetRescored drops the notice that new settings have changed the scores, once those are on the platform.
func (b *Grades) forgetRescored(verified planreport.Report) {
	if !verified.HasDifference(func(d planreport.Difference) bool { return !d.IsUnmatched }) {
		b.Notices.Rescored = nil
	}
}

func (b *Grades) Remember(sheet decision.Sheet, tracks report.Tracks) error {
	scores := b.Index().Scores()
	b.Store.Observe(sheet, scores)
	b.Notices.Sheets = b.Store.Sheets
	if b.out == "" {
		return nil
	}
	if sheet.Last != nil && len(sheet.Last.Files) == 1 {
		b.newerRoster = session.LoadState(b.out).IfNewerRoster(lastSheets(b.out, *sheet.Last)[0])
	}
	done, err := session.Edit(b.out, tracks, func(s *session.Session, m manifest.Manifest) (manifest.Manifest, error) {
		// Apply the sheet to the stored state again, because another command may have changed that state since b was read.
		s.Store.Observe(sheet, scores)
		s.Store.Refused = session.StillWaiting(s.Store.Refused, s.Store.Shown, b.ownFiles(nil))
		if b.Notices.Rescored == nil && m.Time.Equal(b.Run.Time) {
			m.Rescored, m.EarlierScores = nil, nil
		}
		return m, nil
	})
	b.EditedCSV = done.EditedCSV
	return err
}

// HasFilled reports whether a downloaded grade sheet with exactly this content was filled and written to a file before.
func (b Grades) HasFilled(download []byte) bool {
	return slices.Contains(b.Store.Downloads, session.SheetDigest(download))
}

// HasWritten reports whether a file has the same content as a grade sheet that was filled in from this output folder. The
// folder stores the digests of those sheets.
func (b Grades) HasWritten(file string) bool {
	text, err := folder.ReadRegularFile(file)
	return err == nil && slices.Contains(b.Store.Outputs, session.SheetDigest(text))
}

// IsFilledFile reports whether a file with the given text is one that "grades fill" wrote from this output folder,
// rather than a new download from the platform. After an upload, the platform's export can have exactly the same bytes
// as the filled sheet. So if mayBeExport is set, because the text is formatted like an export, the name must match too.
func (b Grades) IsFilledFile(file string, text []byte, mayBeExport bool) bool {
	outputs := b.Store.Outputs
	if slices.Contains(outputs, namedSheetDigest(file, text)) {
		return true
	}
	if slices.Contains(outputs, namedSheetDigest(anyFileName, text)) {
		return true
	}
	return !mayBeExport && slices.Contains(outputs, session.SheetDigest(text)) && !b.HasFilled(text)
}
