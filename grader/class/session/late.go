package session

import (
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

// MatchLateness gives each submission the lateness of its graded version. Unchanged work stays as late as it was, if
// this run's download and roster do not tell. If they show that the same files were handed in again, those count as the
// newer version, whose score is held until the instructor confirms that the download was new.
func (u *Update) MatchLateness() {
	s := u.Session
	for _, submissions := range [][]collect.Submission{s.Class, s.Submissions} {
		for i, submission := range submissions {
			last := s.Store.Shown[submission.ID]
			row := s.Store.Rows.MostChanged(submission.ID)
			if submission.Late.IsKnown {
				submissions[i].Late.Changes = row.Submission.Changes
			}
			hasNewer := row.Submission.IsNewer
			isSame := last.Files == s.Keys[submission.ID].Content
			switch {
			case isSame && (!submission.Late.IsStated() || s.keepsEarlierVersion(row, last.Late)):
				submissions[i].Late = last.Late
			case !isSame && last.Files != "" && u.hasSameWorksheet && !hasNewer && s.Scope.Late != nil:
				submissions[i].Late = late.Lateness{} // The worksheet is about the files that these have replaced.
			}
		}
	}
}

// keepsEarlierVersion reports whether a row shows a newer version than the one with the lateness last, which does not
// count: nothing is handed in now, or the instructor has accepted the score of the earlier one.
func (s *Session) keepsEarlierVersion(row uploaded.Row, last late.Lateness) bool {
	isAccepted := row.Accepted != nil || s.Store.Commands[row.ID].Facts.HasAnswer(decision.ResubmissionKey(row))
	isHandedIn := row.Snapshot.IsHandedIn && !row.Snapshot.IsReopened
	return row.Submission.IsNewerThan(last.Changes) && (isAccepted || !isHandedIn)
}

// uploadOf returns the value of [decision.Facts.Upload]. Gradescope has the number of an upload in its folder's name.
func uploadOf(submission collect.Submission) string {
	l := submission.Late
	return fmt.Sprintf("%s %d %d %d", path.Base(submission.Program), submission.Version.Upload, l.HandedIn, l.Changes)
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
