package gradeplan

import (
	"fmt"

	"isrgrade/grader/result"
)

// A Reason says why a score is not written, or why a grade is not the final score.
type Reason int

// These reasons keep a score from being written; see [Item.Obstacle].
const (
	None Reason = iota
	NoSubmission
	NotGraded    // the submission has no current result
	InOtherShard // another shard grades it
	GraderFailed
	Held
	HasText // the platform has a word in place of a grade, which somebody has entered on purpose
	OnScale
	Locked
	AboveMaximum
	EmptyAttemptIsLate // see [Status.PenalizesEmptyAttempt]
	LostOnReopening    // see [Status.LosesGradeOnReopening]
	UnseenGrade        // see [Status.MayHideGrade]
	GroupWouldReopen   // see [Item.IsOfUnwritableGroup]
	IntoEmptyAttempt   // only [Choices.Replace] writes there
	Kept               // see [Choices.Keep]

	// The others only explain a [Difference].

	NotWritten         // the score has yet to be written
	NotArrived         // it was written, and the platform still has the old grade
	UndoneTwice        // it was written twice, and the platform still has the old grade
	ArrivalUnknown     // it was written into a reopened attempt, which shows no grade
	ExternalGrade      // isrgrade has never written a grade for the student
	ChangedOnPlatform  // the grade has changed since the score was written
	Conflict           // so has the score
	MayBeOverridden    // the grade is the score, but it is locked, and another one may count
	EmptyAttempt       // the attempt is reopened, and no earlier one was graded
	EarlierGradeCounts // the newest attempt has no program, and the gradebook keeps the grade of an earlier one
	LeftOver           // isrgrade wrote the grade for a submission that is no longer there
	SubmissionGone     // the grade is a zero that isrgrade wrote, but a submission was graded once
	ZeroNotArrived     // a zero was written, and the grade is still empty
	PointsUndone       // the grade is points that the instructor had set, and has undone
)

// awaitsGrading reports whether the submission must be graded again before it has a score.
func (r Reason) awaitsGrading() bool { return r == GraderFailed || r == NotGraded || r == InOtherShard }

// A MaximumError reports that the results have another maximum than the platform, and [Choices.Scale] is not set.
type MaximumError struct{ OfPlatform, OfResults result.Points }

func (e *MaximumError) Error() string {
	return fmt.Sprintf("the platform gives at most %s points and the results at most %s", e.OfPlatform, e.OfResults)
}

// A NameError reports that a name in [Choices] identifies no student, or several.
type NameError struct {
	InReplace bool // otherwise it is in Accept
	Name      string
	Near      []string // the students whom the user may have meant
}

func (e *NameError) Error() string { return fmt.Sprintf("%q does not identify one student", e.Name) }

// A ReplaceError reports that [Choices.Replace] names a student whose score cannot be written.
type ReplaceError struct {
	At     int // the index of the student
	Item   Item
	Undone Undone
}

func (e *ReplaceError) Error() string { return "there is no score to write for " + e.Item.Key() }
