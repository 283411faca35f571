package session

import (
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
// this run's download and roster do not tell, or speak of a newer version.
func (u *Update) MatchLateness() {
	s := u.Session
	for _, submissions := range [][]collect.Submission{s.Class, s.Submissions} {
		for i, submission := range submissions {
			last := s.Store.Shown[submission.ID]
			hasNewer := slices.ContainsFunc(s.Store.Rows, func(row uploaded.Row) bool {
				return row.ID == submission.ID && row.Submission.IsNewer
			})
			isSame := last.Files == s.Keys[submission.ID].Content
			switch {
			case isSame && (!submission.Late.IsKnown || hasNewer):
				submissions[i].Late = last.Late
			case !isSame && last.Files != "" && u.hasSameWorksheet && !hasNewer && s.Scope.Late != nil:
				submissions[i].Late = late.Lateness{} // The worksheet is about the files that these have replaced.
			}
		}
	}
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
