package moodleroute

import (
	"cmp"
	"math"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/result"
)

// A student is a participant with the grades that were last read.
type student struct {
	moodle.Participant
	person User

	record    moodle.Grade // that of the newest attempt, which may have only feedback
	hasRecord bool
	item      moodle.GradebookItem
	// dates are the student's own. They are read for a student without work or with late work, and for all unless
	// Moodle is known to have no penalty.
	dates      moodle.Dates
	isDueKnown bool
}

// setRecord takes the first of the grades that is for the newest attempt. In a group's assignment, the list of grades
// may have none, or that of an earlier attempt.
func (s *student) setRecord(grades ...moodle.Grade) {
	s.record, s.hasRecord = moodle.Grade{}, false
	for _, grade := range grades {
		if grade.UserID == s.UserID && grade.Attempt == s.Newest.Attempt {
			s.record, s.hasRecord = grade, true
			return
		}
	}
}

func (s *student) label() string { return s.person.Person().Label() }

func (s *student) isLocked() bool {
	return s.item.IsLocked == moodle.Yes || s.item.IsItemLocked == moodle.Yes || s.item.IsOverridden == moodle.Yes
}

// mayBeFrozen reports whether a marking workflow is past the point at which Moodle 5.3 takes a correction.
func (s *student) mayBeFrozen(a moodle.Assignment) bool {
	return a.MarkingWorkflow && (s.WorkflowState == "released" || s.WorkflowState == "readyforrelease")
}

// gradedAttempt returns the attempt whose grade counts, and that grade. A grade may open an empty attempt, and then
// still counts. It no longer does once that attempt has work, or if saving a comment there has emptied the gradebook.
func (s *student) gradedAttempt(a moodle.Assignment) (attempt int, grade *result.Points) {
	if grade = pointsOf(s.record.Points()); grade != nil || s.Newest.HasWork() {
		return s.Newest.Attempt, grade
	}
	if s.item.Grade.IsEmpty() && !a.IsBlind() && !s.IsUnreleased(a) {
		return s.Newest.Attempt, nil
	}
	attempt = s.Work.Attempt
	for _, earlier := range s.Status.Previous {
		if points := pointsOf(earlier.Grade.Points()); points != nil && earlier.Submission.Attempt >= attempt {
			attempt, grade = earlier.Submission.Attempt, points
		}
	}
	return attempt, grade
}

// inGradebook returns the final grade, or nil if there is none, or if it is not shown.
func (s *student) inGradebook() *result.Points {
	if s.item.Grade.Value == nil {
		return nil
	}
	return pointsOf(*s.item.Grade.Value, true)
}

func pointsOf(grade float64, isSet bool) *result.Points {
	if !isSet {
		return nil
	}
	return new(result.Points(math.Round(100 * grade))) // Points counts hundredths.
}

func (s *student) groupLabel() string { return cmp.Or(s.GroupName, "Default group") }
