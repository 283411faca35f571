package batch

import (
	"cmp"
	"fmt"
)

// An output folder belongs to one assignment. It remembers the column and the grades that were written, so the scores
// of the next assignment would replace those on the platform.

// OtherAssignmentError reports that a run may be for another assignment than the one whose grades were written from the
// output folder. Nothing is graded. Real resubmissions can look the same, so [Plan.Regrade] overrules it.
type OtherAssignmentError struct {
	Out          string
	HasOtherSeed bool
	New, All     int // the number of submissions that the folder has never graded, and that of all
}

func (e *OtherAssignmentError) Error() string {
	sign := "every submission is new or has changed"
	if e.HasOtherSeed {
		sign = fmt.Sprintf("the hidden seed differs, and %d of %d submissions are new or have changed", e.New, e.All)
	}
	const text = "grades have been written from %s, and this may be another assignment: %s; nothing is graded"
	return fmt.Sprintf(text, e.Out, sign)
}

// checkAssignment refuses a run that looks like one of another assignment, once grades have been written. The argument
// jobs has one job for each submission.
func (b *batch) checkAssignment(jobs []job) error {
	s := b.session
	isSameInMoodle := s.Scope.Mirror != nil && s.Scope.MoodleAddress() == s.Previous.Moodle
	if b.plan.Regrade || isSameInMoodle || !s.Store.Rows.HasGrades() {
		return nil
	}
	var work workCounts
	for _, j := range jobs {
		submission := j.submissions[0]
		isGone := submission.KeptContent != "" && submission.SupersededBy == ""
		if submission.IsPlaceholder() || isGone || j.readErr != nil {
			continue
		}
		// A run with --only keeps the results of the others, but their new files are evidence too.
		content := cmp.Or(submission.SupersededBy, s.Keys[submission.ID].Content)
		switch last := s.Store.Shown[submission.ID].Files; {
		case content == last || s.Journal.Had(submission.ID, content):
			work.stayed++
		case last != "":
			work.changed++
		default:
			work.added++
		}
	}
	return work.check(s.Scope.Out, b.plan.Stated.ChangesSeed())
}

// workCounts compares the submissions of a run with those that the output folder has graded. A return to earlier files
// counts as stayed, because those belong to this assignment too.
type workCounts struct{ stayed, changed, added int }

func (w workCounts) check(out string, hasOtherSeed bool) error {
	newWork := w.changed + w.added
	isMostlyNew := newWork > w.stayed
	// A folder without a settings file keeps its seed, so the work alone must tell.
	isAllNew := w.changed > 1 && w.stayed == 0
	if hasOtherSeed && isMostlyNew || isAllNew {
		return &OtherAssignmentError{Out: out, HasOtherSeed: hasOtherSeed, New: newWork, All: newWork + w.stayed}
	}
	return nil
}
