package mirror

import (
	"strconv"
	"time"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodle"
)

// Features returns what the web service tells about any assignment.
func Features() gradeplan.Features {
	return gradeplan.Features{ShowsWork: true, ShowsEnrollment: true, ShowsLockedGrades: true, EnforcesMax: true}
}

// StatusOf returns what Moodle says about a student's work and enrolment. The student's own dates are nil if they are
// not known.
func StatusOf(a moodle.Assignment, s moodle.Participant, own *moodle.Dates, now time.Time) gradeplan.Status {
	status := gradeplan.Status{Attempt: s.Newest.Attempt, IsReopened: s.Newest.Attempt > 0 && !s.Newest.HasWork()}
	switch {
	case s.Work.IsDraft():
		status.Work = gradeplan.Draft
		status.Text = "draft"
	case s.Work.HasWork() || s.HasSubmitted() == moodle.Yes:
		status.Work = gradeplan.Submitted
		status.Text = "submitted"
	case s.HasSubmitted() == moodle.No && s.Refusal == nil:
		status.Work = gradeplan.NoWork
	}
	switch s.IsSuspended {
	case moodle.Yes:
		status.Enrollment = gradeplan.Suspended
	case moodle.No:
		status.Enrollment = gradeplan.Enrolled
	}
	switch {
	case own != nil && own.Due.IsZero() && own.CutOff.After(now):
		status.Due = gradeplan.DueAt(own.CutOff, a.CutOffDate, now)
		status.Due.IsOwn = status.Due.IsOwn || !a.DueDate.IsZero()
	case own != nil:
		status.Due = gradeplan.DueAt(own.Due, a.DueDate, now)
	case s.Extension.After(now):
		status.Due = gradeplan.DueAt(s.Extension, a.DueDate, now)
	}
	if a.TeamSubmission {
		status.Group = strconv.FormatInt(s.GroupID, 10)
	}
	status.MayHideGrade = s.MayHideGrade(a)
	status.Due.HasExtension = !s.Extension.IsZero()
	return status
}
