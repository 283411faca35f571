package gradeplan

import (
	"time"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
)

// This file has the facts that a route reports about a student. In each type, the zero value means that the route does
// not know the fact.

// A Status is what the platform says about a student's work.
type Status struct {
	Work       WorkState
	Text       string // the status in the platform's words, or ""
	Due        Due
	Late       late.Lateness
	Enrollment Enrollment
	Group      string // identifies the group that the student hands in with, or is ""

	Attempt    int  // the number of the newest attempt, from 0; see [Features.Attempts]
	IsReopened bool // the newest attempt is empty, and there is an earlier one
	// HidesEarlierAttempt is set if the platform then shows neither the work nor the grade of the earlier attempt.
	HidesEarlierAttempt bool
	// PenalizesEmptyAttempt is set if the platform's late penalty may take the empty attempt for late work.
	PenalizesEmptyAttempt bool
	// LosesGradeOnReopening is set if a grade that opens the next attempt would never reach the gradebook.
	LosesGradeOnReopening bool

	NeedsGrade   bool // the platform shows a mark for ungraded work in place of the grade, or beside it
	MayHideGrade bool // the student may have a grade, although the platform shows none
	// IsLostInGradebook is set if the assignment has a grade that the gradebook should have too, and lacks.
	IsLostInGradebook bool
	// HasChangedWork is set if the platform knows that its work is not the version that was graded.
	HasChangedWork bool
	// EarlierGrade is the grade of an earlier attempt that the gradebook still has, if the newest attempt has none.
	EarlierGrade *result.Points
}

// A WorkState says what a student has handed in, perhaps in an earlier attempt.
type WorkState int

// The values of [WorkState].
const (
	WorkUnknown WorkState = iota
	NoWork
	Draft
	Submitted
)

// IsHandedIn reports whether the student is known to have a draft or a submission.
func (s Status) IsHandedIn() bool { return s.Work == Draft || s.Work == Submitted }

// An Enrollment records whether a student takes part in the course.
type Enrollment int

// The values of [Enrollment].
const (
	EnrollmentUnknown Enrollment = iota
	Enrolled
	Suspended
)

// Due is a student's due date, which is the later of an extension and the date that would apply without it.
type Due struct {
	State        DueState
	Date         string // as the instructor is to read it, or ""
	IsOwn        bool   // the student has an extension or an override
	HasExtension bool
}

// A DueState records whether a student still has time.
type DueState int

// The values of [DueState].
const (
	DueUnknown DueState = iota
	DueAhead
	DueOff    // an override has removed the date
	DuePassed // or the assignment has none, and no cut-off date is ahead
)

// DueAt returns the facts about a student's own date, and that of the class. A zero time stands for no date.
func DueAt(own, ofClass, now time.Time) Due {
	due := Due{State: DuePassed, IsOwn: !own.Equal(ofClass)}
	switch {
	case own.After(now):
		due.State = DueAhead
		due.Date = own.Local().Format("2 January 2006, 15:04 MST")
	case own.IsZero() && due.IsOwn:
		due.State = DueOff
	}
	return due
}

// AttemptRules say when a grade opens a student's next attempt.
type AttemptRules struct {
	Max int // the number of attempts; 0 or less if there is no known limit
	// OpensBelow is the lowest grade that opens no attempt. It is nil if any grade may open one.
	OpensBelow *result.Points
}

// Opens reports whether a grade for an attempt, which counts from 0, may open the next one.
func (r AttemptRules) Opens(attempt int, grade result.Points) bool {
	isLast := r.Max > 0 && attempt+1 >= r.Max
	return !isLast && (r.OpensBelow == nil || grade < *r.OpensBelow)
}
