package gradeplan

import (
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/result"
)

// A ClassWork holds the assessments, and the work that has none.
type ClassWork struct {
	Results []assessment.Assessment
	// Ungraded has the submissions without a result, and InOtherShards the ids of those that another shard grades.
	Ungraded      []students.Student
	InOtherShards map[string]bool
	// NewWork has the work that no run has graded. Its authors are held.
	NewWork []decision.Work
	// NoProgram has the students who handed in something other than a program, and Gone those whose graded submission
	// has left the class's folder. Neither get a zero.
	NoProgram, Gone []students.Person
	// Missing has the students of the roster who have no submission.
	Missing []students.Student

	// AbsentID returns the id that the class's reports use for a student without a submission. If it is nil, that is
	// the student's first key.
	AbsentID func(students.Student) string
	// FindID returns the id of the submission that a name from the user refers to. It may be nil.
	FindID func(name string) (string, error)
	// Observed has the facts on which it depends whether a score is held.
	Observed hold.ClassFacts
}

// A History is what the output folder remembers of the platform's grades.
type History struct {
	Rows uploaded.Rows
	// HadPoints has the ids of the students whose points the instructor has ever set.
	HadPoints map[string]bool
	// LateWarnings holds, by id, each [Item.PenaltyWarning] that was given. Only a larger deduction gets another.
	LateWarnings map[string]result.Points
	// WasWritten is set if grades were written before from exactly the same assignment, which may thus be out of date.
	WasWritten bool
}

// Choices are the user's flags.
type Choices struct {
	Verify      bool // write nothing, and take the assignment to be current
	Scale       bool // convert the scores to the platform's maximum; otherwise the maxima must be equal
	Keep        bool // replace no grade, unless Replace names the student
	ZeroMissing bool // give 0 to the students who handed in nothing
	// Accept names the students whose grade is to count as right, although it differs from the results. Replace names
	// those who get the final score whatever their grade is, and may have the word [WholeClass].
	Accept, Replace []string
}

// Authorships returns the authors of the results and of the ungraded submissions.
func (c ClassWork) Authorships() (all []Authorship) {
	for _, graded := range c.Results {
		all = append(all, AuthorshipOfResult(graded))
	}
	for _, student := range c.Ungraded {
		all = append(all, AuthorshipOf(student))
	}
	return all
}

// AuthorshipOfResult returns the authors of a result.
func AuthorshipOfResult(r assessment.Assessment) Authorship {
	return Authorship{
		ID: r.ID, Name: r.Name, Email: r.Email, Keys: r.Keys, Members: r.Members,
		Program: r.Program, IsFile: r.GradedFile == r.Program,
	}
}

// AuthorshipOf returns the authors of a stored submission.
func AuthorshipOf(s students.Student) Authorship {
	return Authorship{
		ID: s.ID, Name: s.Name, Email: s.Email, Keys: s.Keys, Members: s.MemberIDs(),
		Program: s.Program, IsFile: s.IsAbsent(),
	}
}

// IDOfAbsent returns the id that the class's reports use for a platform's student who has no submission.
func (c ClassWork) IDOfAbsent(ref uploaded.Row) string {
	if c.AbsentID == nil {
		return ref.Keys[0]
	}
	return c.AbsentID(students.Student{ID: ref.Keys[0], Name: ref.Name, Email: ref.Email, Keys: ref.Keys})
}
