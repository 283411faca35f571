package moodleroute

import (
	"cmp"
	"time"

	"isrgrade/grader/class/platform/moodle"
)

// findWhoMayHandIn finds out whether the students who have no work may still hand in.
func (b *Book) findWhoMayHandIn() {
	for _, s := range b.students {
		switch {
		case s.Work.HasWork():
			s.whyNoOwnZero = ""
		case b.Live.TeamSubmission && (b.Live.IsBlind() || s.isUnreleased(b.Live.Assignment)):
			s.whyNoOwnZero = "until the grades are released, Moodle does not show that of a group without a submission"
		case s.isDueKnown:
			s.whyNoOwnZero = moodle.WhyNoZero(b.Live.Assignment, s.due, time.Now())
		default:
			s.whyNoOwnZero = "the student's due date cannot be read"
			if s.dueRefusal != nil {
				s.whyNoOwnZero += ": " + s.dueRefusal.Error()
			}
		}
	}
	for _, s := range b.students {
		s.whyNoZero = cmp.Or(s.whyNoOwnZero, b.whyNoZeroInGroup(s))
	}
}

// whyNoZeroInGroup names a member who may still hand in the work of the student's group.
func (b *Book) whyNoZeroInGroup(s *student) string {
	if !b.Live.TeamSubmission || s.Work.HasWork() {
		return ""
	}
	for _, other := range b.students {
		if other.GroupID == s.GroupID && other.whyNoOwnZero != "" {
			return other.label() + " may still hand in for the group"
		}
	}
	return ""
}
