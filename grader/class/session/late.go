package session

import (
	"cmp"
	"fmt"
	"path"
	"reflect"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// A final score follows the lateness and the late rule of each run, although neither changes a stored result.

// MatchLateness gives each submission the lateness of its graded version. An upload stays as late as it was, if this
// run's download and roster tell less. If they show that the same files were handed in again, those count as the newer
// version, whose score is held until the instructor confirms that the download was new.
func (u *Update) MatchLateness() {
	s := u.Session
	cells := s.Scope.Roster.Listed().OwnLateCells()
	for _, absent := range s.Scope.Roster.MissingSubmissions(s.Scope.Gaps) {
		if text, found := cells[cmp.Or(absent.Keys...)]; found {
			s.Store.ReadCell(absent.Keys[0], decision.Cell{Text: text, Since: s.Stamp.Time})
		}
	}
	previous := students.NewDirectory(s.Previous.Submissions)
	rows := map[string]uploaded.Rows{}
	for _, row := range s.Store.Rows {
		rows[row.ID] = append(rows[row.ID], row)
	}
	u.lateness = map[string]late.Lateness{}
	for _, submission := range s.Submissions {
		before, _ := previous.Find(submission.ID)
		submission.Late = s.withOwnCells(submission, cells)
		u.lateness[submission.ID] = u.latenessOf(submission, before, rows[submission.ID])
	}
	s.SetLateness(u.lateness)
}

// withOwnCells returns the lateness of a submission with what the instructor's own roster says about its authors.
func (s *Session) withOwnCells(submission collect.Submission, cells map[string]string) late.Lateness {
	var present, earlier late.Lateness
	for _, row := range submission.RosterIDs {
		text, found := cells[row]
		cell := decision.Cell{
			Text: text, Files: s.Keys[submission.ID].Content, Upload: submission.UploadName(), Since: s.Stamp.Time,
		}
		switch {
		case !found:
		case s.Store.ReadCell(row, cell):
			present = present.With(submission.Late.WithCell(text))
		default:
			earlier = earlier.With(submission.Late.WithEarlierCell(text))
		}
	}
	return cmp.Or(present, earlier, submission.Late)
}

// latenessOf completes the lateness of a submission with that of the last run, in which it was before.
func (u *Update) latenessOf(submission collect.Submission, before students.Student, rows uploaded.Rows) late.Lateness {
	s, now := u.Session, submission.Late
	last, row := s.Store.Shown[submission.ID], rows.MostChanged(submission.ID)
	if now.IsKnown {
		now.Revision = row.Submission.Changes
	}
	isSame := last.Files == s.Keys[submission.ID].Content
	switch {
	case isSame && s.keepsEarlierVersion(row, last.Late):
		return last.Late
	case isSame && before.UploadName() == submission.UploadName():
		return now.OrEarlier(last.Late)
	case !isSame && last.Files != "" && u.hasSameWorksheet && !row.Submission.IsNewer && s.Scope.Late != nil:
		return late.Lateness{} // The worksheet is about the files that these have replaced.
	}
	return now
}

// SetLateness replaces the lateness of some submissions, which is given by id.
func (s *Session) SetLateness(all map[string]late.Lateness) {
	class := slices.Clone(s.Class)
	for i, submission := range class {
		if l, found := all[submission.ID]; found {
			class[i].Late = l
		}
	}
	s.SetClass(class)
}

// keepsEarlierVersion reports whether a row shows a newer version than the one with the lateness last, which does not
// count: nothing is handed in now, or the instructor has accepted the score of the earlier one.
func (s *Session) keepsEarlierVersion(row uploaded.Row, last late.Lateness) bool {
	isAccepted := row.Accepted != nil || s.Store.Commands[row.ID].Facts.HasAnswer(decision.ResubmissionKey(row))
	isHandedIn := row.Snapshot.IsHandedIn && !row.Snapshot.IsReopened
	return row.Submission.IsNewerThan(last.Revision) && (isAccepted || !isHandedIn)
}

// uploadOf returns the value of [decision.Facts.Upload]. Gradescope has the number of an upload in its folder's name.
func uploadOf(submission collect.Submission) string {
	l := submission.Late
	return fmt.Sprintf("%s %d %d %d", path.Base(submission.Program), submission.Version.Upload, l.HandedIn, l.Revision)
}

// noteLateChanges adds a change for each score that has moved without a new result.
func (u *Update) noteLateChanges() error {
	s := u.Session
	for _, submission := range s.Submissions {
		last := s.Store.Shown[submission.ID]
		why := u.lateReasons(submission)
		isListed := func(c Change) bool { return c.ID == submission.ID }
		if why == nil || last.Files == "" || !s.IsGraded(submission.ID) || slices.ContainsFunc(u.changes, isListed) {
			continue
		}
		_, stored, err := s.Journal.Read(s.Journal.ByID[submission.ID])
		if err != nil {
			return err
		}
		if change := u.changeOf(submission, stored.Result, stored.Result); change.Moved() {
			change.OnlyWeights = true
			u.changes = append(u.changes, change)
		}
	}
	return nil
}

// lateReasons names what has changed about a submission's late deduction since the last run.
func (u *Update) lateReasons(submission collect.Submission) (names []string) {
	s := u.Session
	last := s.Store.Shown[submission.ID].Late
	if s.Scope.Late != nil && (last.Min != submission.Late.Min || last.Max != submission.Late.Max) {
		names = append(names, "lateness")
	}
	if !reflect.DeepEqual(s.Scope.Late, s.Previous.Late) {
		names = append(names, "late rule")
	}
	return names
}

// FinalScore returns the score that a student of the run m has with a decision, or nil if there is none.
func (s *Session) FinalScore(
	student students.Student, decided decision.Adjustment, m manifest.Manifest,
) *result.Points {
	at := collect.IndexOfID(s.Submissions, student.ID)
	if at >= 0 && !s.Submissions[at].IsPlaceholder() && s.HasResult(student.ID) {
		measured, err := s.MeasuredResult(s.Submissions[at])
		if final := decided.Apply(measured, m.Terms()); err == nil && final.HasScore() {
			return new(final.Score())
		}
	}
	return decided.In(m.Total).Points
}
