package gradeplan

import (
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/result"
)

// An Item is the plan for one student. [Make] fills its parts from top to bottom.
type Item struct {
	Recipient
	Work
	Known uploaded.Row // what the history has about the student, with the present status
	Request
	Action
	Comparison
	Next uploaded.Row // what the history is to have under each of the IDs, once the plan is carried out
}

// Work is what the class has of one student. Most students have one submission, and then each list has one element.
type Work struct {
	IDs     []string                // those of the student's submissions, or the id of a student without one
	Matched []assessment.Assessment // all of the student's results
	Results []assessment.Assessment // those of Matched that count; several hold the student
	Scored  []ScoredResult          // those of Results that have a final score
	Hold    hold.Hold
	Record  hold.Record // all that is known about the first of the submissions that count
	// OtherWork has the entries about work that may have to count in place of the graded files.
	OtherWork []decision.Entry
	// IsWaiting is set if a submission has no current result.
	IsWaiting bool

	allIDs       []string // IDs, and that of a waiting submission beside a result
	waitingID    string
	hasNoProgram bool   // the student may be in [ClassWork.NoProgram]
	isGone       bool   // the student may be in [ClassWork.Gone]
	noZero       NoZero // set if some work may be the student's
}

// A ScoredResult is a result with a final score.
type ScoredResult struct {
	assessment.Assessment
	Converted result.Points // the final score, converted to the platform's maximum
}

// Scores returns the final scores in the platform's points.
func (w Work) Scores() (all []result.Points) {
	for _, scored := range w.Scored {
		all = append(all, scored.Converted)
	}
	return all
}

// A Request is what the user's [Choices] say about one student.
type Request struct {
	IsAccepted  bool // the user has accepted the grade, now or earlier
	IsReplaced  bool // the user has asked to write the score, whatever the grade is
	IsPartOfAll bool // [WholeClass] names the student
}

// An Action says which grade is written for a student, or why none is.
type Action struct {
	Write    *result.Points // the grade to write; nil if the present one stays
	Kept     *result.Points // the grade that [Choices.Keep] leaves unwritten
	HasScore bool           // the present grade is the one that would be written
	Obstacle Reason         // why the student's score cannot be written, or None
	Missing  *Missing       // set for a student who must hand in, and has no submission
	// IsOfUnwritableGroup is set if the members need a write each, and the first may open the next attempt.
	IsOfUnwritableGroup bool
}

// A Comparison says how a student's grade relates to the final score, once the [Action] is carried out.
type Comparison struct {
	State      State
	Outcome    Outcome
	Difference Difference
	// PenaltyWarning is the instructor's deduction for late work, if the platform may take its own penalty unseen.
	PenaltyWarning result.Points
	// MayLoseTwice is set if that platform gets a grade from which the late rule has deducted points.
	MayLoseTwice bool
}

// An Outcome is the result of a [Comparison].
type Outcome int

// The outcomes.
const (
	Agrees   Outcome = iota
	Differs          // see [Item.Difference]; the grade of a held student may equal the score
	Accepted         // it differs, and the user has said that the platform is right
	Excused          // the platform has excused the student
	Reopened         // the score was written for an earlier attempt, and the new one stays empty
	LeftOut          // see [Recipient.IsOutdated]; the grade and its history stay as they are
)

// refOfCounting returns Ref with the id of the result that counts.
func (it *Item) refOfCounting() uploaded.Row {
	ref := it.Ref
	if len(it.Results) > 0 {
		ref.ID = it.Results[0].ID
	}
	return ref
}

// Key returns the id that names the student in [Choices].
func (it Item) Key() string { return it.Ref.Keys[0] }
