package moodleroute

import (
	"slices"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/result"
)

// A Result is a plan, with the writes that carry it out.
type Result struct {
	planreport.Report
	Plan   gradeplan.Plan
	Name   string // that of the assignment
	Writes []Write
	// Unsent says which grades and pages cannot be sent. Arrival says where Moodle's gradebook has something else than
	// the assignment's grades, and what the students do not see yet.
	Unsent, Arrival []Note
	// Surprises are those that nobody has answered. While there is one, [Book.Send] writes nothing.
	Surprises []Surprise

	answered []*student
}

// HasArrived reports whether Moodle has every grade, as far as that is not the instructor's to release.
func (r Result) HasArrived() bool {
	isProblem := func(note Note) bool { return note.Kind.IsProblem() }
	isOfStudent := func(d planreport.Difference) bool { return !d.IsUnmatched }
	return r.Surprises == nil && !r.HasDifference(isOfStudent) &&
		!slices.ContainsFunc(slices.Concat(r.Unsent, r.Arrival), isProblem)
}

// Plan makes the plan for the grades as they were last read. It does no I/O. An error is a *refusal.Error.
func (b *Book) Plan(class gradeplan.ClassWork, history gradeplan.History, choices gradeplan.Choices) (Result, error) {
	a := b.Live.Assignment
	assignment := gradeplan.Assignment{Max: *pointsOf(a.MaxGrade, true)}
	assignment.Features = featuresOf(a)
	terms := planreport.Terms{
		Place: "Moodle", Platform: "Moodle", Cell: "grade", NoStudent: "no student in Moodle matches",
		Write: "the score is not sent yet", WriteZero: "send with --zero-missing",
		Download: attention.RunBatch, Number: result.Points.String, IsWebService: true,
	}
	authors, ids := directory{}, map[string]string{}
	for at, s := range b.students {
		known := s.forPlan(a)
		assignment.Students = append(assignment.Students, known)
		shown := ""
		if known.Grade.Points != nil {
			shown = known.Grade.Points.String()
		}
		terms.Grades = append(terms.Grades, shown)
		authors[s.person.ID] = append(authors[s.person.ID], at)
		ids[known.ShownID] = s.person.ID
	}
	b.markOwnWrites(assignment.Students)
	assignment.Directory = authors
	class.AbsentID = func(absent students.Student) string { return ids[absent.ID] }
	history.Rows = b.Log.applyTo(history.Rows, b.students)
	history.LateWarnings = nil // Each write of such a score gets the warning.
	plan, err := gradeplan.Make(assignment, class, history, choices)
	if err != nil {
		problem := terms.Explain(err, assignment.Students[0].ShownID)
		return Result{}, refusal.New(problem.Remedy, "%s", problem.What)
	}
	r := Result{Report: planreport.New(plan, terms), Plan: plan, Name: a.Name}
	b.schedule(&r)
	r.Unsent = append(r.Unsent, b.failures...)
	b.checkArrival(&r)
	b.findSurprises(&r)
	b.explainRefusals(&r)
	return r, nil
}

// A directory has the indices of the students by the id of their submission. The output folder has linked the two, so
// nothing is matched by a name.
type directory map[string][]int

// Match implements [gradeplan.Directory].
func (d directory) Match(work gradeplan.Authorship) []gradeplan.Match {
	return []gradeplan.Match{{ID: work.ID, Students: d[work.ID], Possible: d[work.ID]}}
}

// Find implements [gradeplan.Directory].
func (d directory) Find(person students.Person) (found []int, isExact bool) {
	return d[person.ID], true
}
