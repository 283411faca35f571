package moodleroute

import (
	"cmp"
	"context"
	"errors"
	"isrgrade/grader/class/platform/moodle"
	"time"
)

// readDueDates finds out whether the students who have no work may still hand in.
func (b *Book) readDueDates(ctx context.Context, all []*student) error {
	var missing []moodle.Student
	for _, s := range all {
		if !s.Work.HasWork() {
			missing = append(missing, s.Student)
		}
	}
	dates, err := b.Client.DueDates(ctx, b.Live.Assignment, missing...)
	if err != nil && !errors.Is(err, moodle.ErrFilteredOut) && !errors.Is(err, moodle.ErrNoRights) {
		return err
	}
	for _, s := range all {
		due, isKnown := dates[s.UserID]
		switch {
		case s.Work.HasWork():
			s.whyNoOwnZero = ""
		case b.Live.TeamSubmission && (b.Live.IsBlind() || s.isUnreleased(b.Live.Assignment)):
			s.whyNoOwnZero = "until the grades are released, Moodle does not show that of a group without a submission"
		case isKnown:
			s.whyNoOwnZero = moodle.WhyNoZero(b.Live.Assignment, due, time.Now())
		default:
			s.whyNoOwnZero = "the student's due date cannot be read"
			if err != nil {
				s.whyNoOwnZero += ": " + err.Error()
			}
		}
	}
	for _, s := range all {
		s.whyNoZero = cmp.Or(s.whyNoOwnZero, b.whyNoZeroInGroup(s))
	}
	return nil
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
