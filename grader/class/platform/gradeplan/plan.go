// Package gradeplan decides which grades to write to a learning platform, which to leave, and why. It does no I/O, and
// knows no platform by name. Its reasons are values, which package planreport puts into words.
//
// Invariants:
//   - Only a student with a final score gets a grade, or a zero on request if nothing was handed in.
//   - The grade of a held student (see [hold.Hold]) stays as it is.
//   - A grade that isrgrade did not write is replaced only on request.
//   - A grade goes into an empty, reopened attempt only on request, unless that is known to do no harm.
//   - A score that the platform would not take is not written.
//   - Once the plan is carried out, each grade is the final score, or its [Item.Outcome] says otherwise.
package gradeplan

import (
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/result"
)

// A Plan says what to do about the grade of each student of an [Assignment].
type Plan struct {
	Items []Item // in the order of Assignment.Students
	// Doubtful has the authors of results who match no student, or whose match the instructor should check.
	Doubtful []Author
	// Unmatched has the work in [ClassWork.NewWork] that names no student.
	Unmatched []decision.Work
	// ZeroDoubts are the signs that zeros for missing work may be wrong.
	ZeroDoubts []ZeroDoubt
	// ReplacesAll is set if [Choices.Replace] has the word [WholeClass], and HasStudentAll if that is a student's id.
	ReplacesAll, HasStudentAll bool
}

// An Author is one author of a result.
type Author struct {
	Result assessment.Assessment
	Match  Match
}

// Person returns the author, with the note on the match.
func (a Author) Person() students.Person {
	return students.Person{ID: a.Match.ID, Name: a.Result.Name, Note: a.Match.Note}
}

// An Item is the plan for one student.
type Item struct {
	Recipient
	Work
	Known uploaded.Row // what the history has about the student, with the present status
	Next  uploaded.Row // what it is to have under each of the IDs, once the plan is carried out

	IsAccepted  bool // the user has accepted the grade, now or earlier
	IsReplaced  bool // the user has asked to write the score, whatever the grade is
	IsPartOfAll bool // [WholeClass] names the student

	Write    *result.Points // the grade to write; nil if the present one stays
	Kept     *result.Points // the grade that [Choices.Keep] leaves unwritten
	HasScore bool           // the present grade is the one that would be written
	Obstacle Reason         // why the student's score cannot be written, or None
	Missing  *Missing       // set for a student who must hand in, and has no submission
	// IsOfUnwritableGroup is set if the members need a write each, and the first may open the next attempt.
	IsOfUnwritableGroup bool

	State      State
	Outcome    Outcome
	Difference Difference
	// PenaltyWarning is the instructor's deduction for late work, if the platform may take its own penalty unseen.
	PenaltyWarning result.Points
	// MayLoseTwice is set if that platform gets a grade from which the late rule has deducted points.
	MayLoseTwice bool
}

// Work is what the class has of one student.
type Work struct {
	IDs     []string                // those of the student's submissions, or the id of a student without one
	Matched []assessment.Assessment // all of the student's results
	Results []assessment.Assessment // those that count
	Scored  []assessment.Assessment // those of Results that have a final score
	Scores  []result.Points         // their scores, converted to the platform's maximum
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

// An Outcome says how a student's grade relates to the final score, once the plan is carried out.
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

// A planner holds the arguments of [Make], and what follows from them for the whole class.
type planner struct {
	Assignment
	class   ClassWork
	history History
	choices Choices
	plan    Plan

	recall       func(uploaded.Row) uploaded.Row // adds what the history has about a student
	conclusions  hold.Conclusions
	sharers      map[string]int           // the number of students who have each id
	lateness     map[string]late.Lateness // what the platform says of each submission, by id
	withOwnTime  []Recipient              // the students whose own due date may not have passed
	noZeroForAll NoZero                   // set if some work may be anybody's
}

// Make returns the plan. Its errors are *MaximumError, *NameError and *ReplaceError.
func Make(assignment Assignment, class ClassWork, history History, choices Choices) (Plan, error) {
	p := &planner{Assignment: assignment, class: class, history: history, choices: choices}
	p.recall = history.Rows.Updater()
	for _, student := range p.Students {
		p.plan.Items = append(p.plan.Items, Item{Recipient: student})
		if student.Status.hasOwnTime() {
			p.withOwnTime = append(p.withOwnTime, student)
		}
	}
	p.assignWork()
	p.conclude()
	accepted, replaced, err := p.namedStudents()
	if err != nil {
		return Plan{}, err
	}
	for at := range p.plan.Items {
		it := &p.plan.Items[at]
		if err := p.findScores(it); err != nil {
			return Plan{}, err
		}
		it.Known = p.recall(it.refOfCounting())
		p.applyChoices(it, accepted[at], replaced[at])
		if it.IsOutdated && !it.IsReplaced && !choices.Verify {
			it.Outcome = LeftOut
			it.Next = it.Ref
			it.IDs = it.allIDs
			continue
		}
		if !p.decide(it) && it.IsReplaced {
			return Plan{}, &ReplaceError{At: at, Item: *it, Undone: p.undonePoints(it)}
		}
	}
	p.withholdGroupGrades()
	for at := range p.plan.Items {
		it := &p.plan.Items[at]
		if choices.Verify {
			it.Write = nil
		}
		if it.Outcome != LeftOut {
			p.compare(it, accepted[at])
			it.Next = p.nextRow(it)
		}
	}
	p.plan.ZeroDoubts = p.doubtZeros()
	return p.plan, nil
}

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
