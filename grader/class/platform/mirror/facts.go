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

// StatusOf returns what Moodle says about a student's work and enrolment. The argument due is the student's own due
// date, or nil if that is not known.
func StatusOf(a moodle.Assignment, s moodle.Participant, due *time.Time, now time.Time) gradeplan.Status {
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
	if due != nil {
		status.Due = gradeplan.DueAt(*due, a.DueDate, now)
	} else if s.Extension.After(now) {
		status.Due = gradeplan.DueAt(s.Extension, a.DueDate, now)
	}
	if a.TeamSubmission {
		status.Group = strconv.FormatInt(s.GroupID, 10)
	}
	status.MayHideGrade = s.MayHideGrade(a)
	status.Due.HasExtension = !s.Extension.IsZero()
	return status
}
