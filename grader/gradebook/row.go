package gradebook

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/internal/gradesheet"
	"isrgrade/grader/result"
)

// A row is one student on the way through [filler.fill].
type row struct {
	gradesheet.Student
	at      int             // the index among the sheet's students
	results []result.Result // those that count
	person  uploaded.Row    // with what is known from earlier sheets, and this sheet's state of the submission

	cell, written string // the cell in the download, and its new text or ""
	why           string // why the cell cannot take a score, or ""
	state         state
	isAccepted    bool
	isReplaced    bool // the user asked to write the score, whatever the cell has
}

// newRow looks up what is known about a student, and applies the user's choices.
func (f *filler) newRow(at int) *row {
	student := f.sheet.list.Students[at]
	r := &row{Student: student, at: at, cell: student.Row.Text(f.column), isReplaced: f.replaced[at]}
	r.results = f.preferDecided(f.results[at], result.Person{ID: student.DisplayID, Name: student.Name})
	r.person = f.personOf(student)
	if len(r.results) > 0 {
		r.person.ID = r.results[0].ID
	}
	r.person = f.known(r.person)
	r.isAccepted = !r.isReplaced && (f.accepted[at] || r.person.Accepted.Covers(f.acceptance(r)))
	return r
}

// personOf returns what the sheet says about a student, apart from the grade.
func (f *filler) personOf(student gradesheet.Student) uploaded.Row {
	person := uploaded.Row{Student: students.Student{Name: student.Name, Email: student.Email, Keys: student.Keys}}
	person.Column = f.columnID
	person.Submission.FollowUp = student.FollowUp
	if student.Modified != "" {
		person.Submission.Dates, person.Submission.Language = []string{student.Modified}, f.sheet.list.Header.Text(f.sheet.list.Worksheet.DateColumn)
	}
	return person
}

// acceptance returns what accepting the row would be about.
func (f *filler) acceptance(r *row) uploaded.Acceptance {
	a := uploaded.Acceptance{Cell: f.grade(r.cell)}
	for _, scored := range r.scored() {
		a.Scores = append(a.Scores, scored.Score)
	}
	a.Status = fmt.Sprintf("locked %t, handed in %t", r.Locked, r.HandedIn)
	return a
}

// scored returns the results that have a final score.
func (r *row) scored() []result.Result {
	return slices.DeleteFunc(slices.Clone(r.results), func(r result.Result) bool { return r.Verdict == result.JudgeError && r.GradedScore == nil })
}

// remember records a row under each id that its student has. It returns why the graded files are out of date, or "".
func (f *filler) remember(r *row, grade uploaded.Grade) (resubmission string) {
	person := f.personOf(r.Student)
	person.Grade, person.Base = &grade, f.nextBase(r)
	person.IsRepeated = f.isRepeated(r)
	if r.isAccepted {
		person.Accepted = new(f.acceptance(r))
	} else if r.person.LastAccepted.IsAbout(grade) {
		person.LastAccepted = r.person.LastAccepted
	}
	for _, person.ID = range f.ids[r.at] {
		f.filling.Rows = append(f.filling.Rows, person)
		if f.Resubmission != nil && resubmission == "" {
			resubmission = f.Resubmission(person)
		}
	}
	return resubmission
}

// otherColumns returns the headers of the columns that are known to have had more of the rows' scores than this one.
func (f *filler) otherColumns(rows []*row) (titles []string) {
	scores := map[string]int{} // by the id of the column
	for _, r := range rows {
		if r.scoreIs(r.person.Base) {
			scores[f.columnID]++
		}
		for id, cell := range r.person.OtherColumns {
			if r.scoreIs(cell.Base) {
				scores[id]++
			}
		}
	}
	for _, title := range f.sheet.list.Header.Texts() {
		if scores[columnID(title)] > scores[f.columnID] {
			titles = append(titles, title)
		}
	}
	return titles
}

func (r *row) scoreIs(base uploaded.Base) bool {
	scored := r.scored()
	return len(scored) == 1 && len(base) > 0 && base[0].Agrees(scored[0].Score, scored[0].MaxScore)
}

func columnID(title string) string { return strings.Trim(headerID.FindString(title), " (|)") }

// rowsNamed returns the students whom the values of a flag mean.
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

// rowsOfName returns the one student whom the sheet knows by a name, or else all rows of the submission with that name.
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
		id, _ := f.FindID(name) // the sheet's error is the more helpful
		rows := f.rowsWhere(func(at int) bool { return id != "" && slices.Contains(f.idsOf(at), id) })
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

// idsOf returns the ids by which the class knows a student, who need not have a result.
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
	return f.AbsentID(identity(student.Keys[0], student))
}
