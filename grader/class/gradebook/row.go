package gradebook

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/gradesheet"
	"isrgrade/grader/class/students"
	"isrgrade/grader/class/uploaded"
	"isrgrade/grader/result"
)

// A row holds what [filler.fill] knows and decides about one student of the sheet.
type row struct {
	gradesheet.Student
	at      int                     // the index among the sheet's students
	results []assessment.Assessment // the student's results that count
	person  uploaded.Row            // what earlier sheets have shown of the student, with this sheet's status

	cell, written string // the cell's text in the downloaded sheet, and its new text ("" if it is not written)
	why           string // why the cell cannot take a score, or ""
	state         state
	hold          attention.Hold
	hasItsPoints  bool // the downloaded cell has what would be written
	isAccepted    bool
	isReplaced    bool // the user asked to write the score, whatever the cell has
}

// newRow looks up what is known about a student, and applies the user's choices.
func (f *filler) newRow(at int) *row {
	student := f.sheet.list.Students[at]
	r := &row{Student: student, at: at, cell: student.Row.Text(f.column), isReplaced: f.replaced[at]}
	ids := f.countingIDs(at)
	r.results = slices.DeleteFunc(slices.Clone(f.results[at]), func(graded assessment.Assessment) bool {
		return !slices.Contains(ids, graded.ID)
	})
	r.hold = f.holdOf(ids)
	r.person = f.people[at]
	if len(r.results) > 0 {
		r.person.ID = r.results[0].ID
	}
	r.person = f.known(r.person)
	r.isAccepted = !r.isReplaced && (f.accepted[at] || r.person.Accepted.Covers(f.acceptance(r)))
	return r
}

// readPeople returns what the sheet says about each student, apart from the grade.
func (f *filler) readPeople() (people uploaded.Rows) {
	for at, student := range f.sheet.list.Students {
		person := uploaded.Row{
			ID: cmp.Or(f.ids[at]...), Name: student.Name, Email: student.Email, Keys: student.Keys, Column: f.columnID,
		}
		person.Submission.IsReopened = student.Reopened
		person.Submission.FollowUp = student.FollowUp && !student.Reopened
		// The date of a reopened attempt only says when it was reopened.
		if student.Modified != "" && !student.Reopened {
			person.Submission.Dates = []string{student.Modified}
			person.Submission.Language = f.sheet.list.Header.Text(f.sheet.list.Worksheet.DateColumn)
		}
		people = append(people, person)
	}
	return people
}

// acceptance returns what is stored when the user accepts a row: its cell, final scores and status. The acceptance lasts only
// while these stay the same.
func (f *filler) acceptance(r *row) uploaded.Acceptance {
	a := uploaded.Acceptance{Cell: f.grade(r.cell)}
	for _, scored := range r.scored() {
		a.Scores = append(a.Scores, scored.Score())
		a.OutOf = result.NewTotal(scored.MaxScore)
	}
	for _, id := range f.countingIDs(r.at) {
		a.Ungraded += f.conclusions[id].Ungraded
	}
	a.Status = fmt.Sprintf("locked %t, handed in %t", r.Locked, r.HandedIn)
	return a
}

// hasNoFiles reports whether nothing of the student was graded. The instructor may still have set points.
func (f *filler) hasNoFiles(at int) bool { return !slices.ContainsFunc(f.results[at], hasFiles) }

func hasFiles(graded assessment.Assessment) bool { return graded.Program != "" || !graded.PointsSet }

// scored returns the results that have a final score.
func (r *row) scored() []assessment.Assessment {
	return slices.DeleteFunc(slices.Clone(r.results), func(r assessment.Assessment) bool { return !r.HasScore() })
}

// remember adds a student's row, with the given grade, to Filling.Rows, once for each id that the student has in the results.
// It also adds the entries about the student's other work, so that a decision can settle them.
func (f *filler) remember(r *row, grade uploaded.Grade) {
	person := f.people[r.at]
	if r.hasScoreInEarlierAttempt() && !r.isAccepted {
		grade = *r.gradeOfEarlierAttempt()
	}
	person.Grade, person.Base = &grade, f.nextBase(r)
	person.IsRepeated = f.isRepeated(r)
	person.Typed = f.typedGrade(r)
	person.HasRosterZero = f.filling.IsRoster && len(r.results) == 0 && r.written != ""
	if r.isAccepted {
		person.Accepted = new(f.acceptance(r))
	} else if r.person.LastAccepted.IsAbout(grade) {
		person.LastAccepted = r.person.LastAccepted
	}
	for _, person.ID = range f.ids[r.at] {
		f.filling.Rows = append(f.filling.Rows, person)
	}
	if !r.isAccepted {
		f.filling.Entries = append(f.filling.Entries, f.otherWork[r.at]...)
	}
}

func (r *row) scoreIs(base uploaded.Base) bool {
	scored := r.scored()
	return len(scored) == 1 && len(base) > 0 && base[0].Agrees(scored[0].Score(), scored[0].MaxScore)
}

// rowsNamed returns the indices of the students who are named in the values of --accept or --replace. The flag argument is
// used in errors.
func (f *filler) rowsNamed(flag string, names []string) (map[int]bool, error) {
	groups, err := students.SplitNames(names, f.rowsOfName)
	if err != nil {
		return nil, &Error{f.sheet.file, 0, flag + ": " + err.Error(), "give a student's id in this sheet, such as " + f.sheet.list.Students[0].Keys[0]}
	}
	rows := map[int]bool{}
	for _, at := range slices.Concat(groups...) {
		rows[at] = true
	}
	return rows, nil
}

// rowsOfName returns the index of the student who has the given name or id in the sheet. If there is no such student, it looks
// the name up among the submissions, and returns the indices of all authors of that submission.
func (f *filler) rowsOfName(name string) ([]int, error) {
	var people []students.Student
	for _, student := range f.sheet.list.Students {
		people = append(people, students.Student{ID: student.Keys[0], Name: student.Name, Email: student.Email, Keys: student.Keys, Aliases: []string{student.DisplayID}})
	}
	person, err := students.Resolve(name, people)
	if err == nil {
		return f.rowsWhere(func(at int) bool { return people[at].ID == person.ID }), nil
	}
	if f.FindID != nil {
		id, _ := f.FindID(name) // if this fails too, the error of the lookup in the sheet is more helpful
		rows := f.rowsWhere(func(at int) bool { return slices.Contains(f.idsOf(at), id) })
		if rows != nil {
			return rows, nil
		}
	}
	if near := err.(*students.UnknownIDError).Near; len(near) > 0 {
		return nil, fmt.Errorf("%q does not identify one student; it may be %s", name, strings.Join(near, " or "))
	}
	return nil, fmt.Errorf("no student of the sheet is called %q", name)
}

func (f *filler) rowsWhere(matches func(at int) bool) (rows []int) {
	for at := range f.sheet.list.Students {
		if matches(at) {
			rows = append(rows, at)
		}
	}
	return rows
}

// idsOf returns the ids that the class's reports use for the sheet's student with the index at, who need not have a result.
func (f *filler) idsOf(at int) []string {
	if waiting, found := f.ungraded[at]; found {
		return append(slices.Clip(f.ids[at]), waiting.ID)
	}
	if len(f.ids[at]) == 0 {
		return []string{f.absentID(f.sheet.list.Students[at])}
	}
	return f.ids[at]
}

func (f *filler) absentID(student gradesheet.Student) string {
	if f.AbsentID == nil {
		return student.Keys[0]
	}
	return f.AbsentID(students.Student{
		ID: student.Keys[0], Name: student.Name, Email: student.Email, Keys: student.Keys,
	})
}

// cellAfterFilling returns the text that was written into the row's cell, or else the text that it had.
func (r *row) cellAfterFilling() string { return cmp.Or(r.written, r.cell) }

// awaitsGrading reports whether the student's submission must be graded again before it has a score.
func (r *row) awaitsGrading() bool {
	return r.why == graderFailed || r.why == noCurrentResult || r.why == inOtherShard
}
