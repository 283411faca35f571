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
	p.plan.Items = make([]Item, len(p.Students))
	for at, student := range p.Students {
		p.plan.Items[at].Recipient = student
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
