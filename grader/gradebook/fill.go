package gradebook

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/classlist"
	"isrgrade/grader/table"
)

// parsePoints parses a number with a decimal point or comma.
func parsePoints(text string) (grader.Points, bool) {
	value, ok := classlist.Number(text)
	return grader.Points(value*100 + 0.5), ok
}

// filler holds the state of one call to Sheet.FillWith. Students are identified by their index in the
// sheet's list of students.
type filler struct {
	Options
	sheet   *Sheet
	at      int // the index of the column to fill
	limit   maximum
	taken   map[int][]grader.Result // the submissions of each student
	noZero  map[int]string          // for each student, why a zero for a missing submission might be wrong
	noZeros string                  // if set, why such a zero might be wrong for every student
	filling Filling
}

// assign finds the students of each submission: one, or the members of a group.
func (f *filler) assign(results []grader.Result) {
	var class []classlist.Submission
	for _, one := range slices.Concat(results, f.Ungraded) {
		class = append(class, people(one)...)
	}
	matcher := f.sheet.list.Matcher(class)
	for _, one := range results {
		for person, match := range matches(matcher, one) {
			f.take(one, person.ID, match)
			f.spare(one, person, match, "the unmatched submission")
		}
	}
	for _, one := range f.Ungraded {
		for person, match := range matches(matcher, one) {
			f.spare(one, person, match, "the ungraded submission")
		}
	}
	for _, one := range f.NoProgram {
		for _, at := range f.sheet.list.Possible(classlist.Submission{ID: one.ID, Name: one.Name}) {
			f.noZero[at] = "may be " + one.Label()
		}
	}
}

// matches yields each author of a submission, together with the rows of the sheet that match the
// author.
func matches(matcher classlist.Matcher, one grader.Result) iter.Seq2[classlist.Submission, classlist.Match] {
	return func(yield func(classlist.Submission, classlist.Match) bool) {
		// Prefer the sheet's Group column to the result's list of members. That list came from the
		// roster at grading time, so the sheet is more recent.
		if match := matcher.Match(whole(one)); match.Group {
			yield(whole(one), match)
			return
		}
		for _, person := range people(one) {
			if !yield(person, matcher.Match(person)) {
				return
			}
		}
	}
}

// spare protects students from an undeserved zero. It marks every student to whom a submission may belong,
// so that Options.ZeroMissing does not treat them as having handed in nothing.
func (f *filler) spare(one grader.Result, person classlist.Submission, match classlist.Match, what string) {
	if !f.ZeroMissing {
		return
	}
	label := grader.Person{ID: person.ID, Name: one.Name}.Label()
	rows := match.Students
	if len(rows) == 0 {
		person.Name = one.Name
		rows = f.sheet.list.Possible(person)
	}
	switch {
	case match.Partial:
		f.noZeros = "may be in a group with " + label
	case len(rows) == 0 && one.Name == "":
		f.noZeros = what + " " + label + " may belong to any student"
	}
	for _, at := range rows {
		f.noZero[at] = what + " " + label + " may be theirs"
	}
}

func whole(one grader.Result) classlist.Submission {
	return classlist.Submission{ID: one.ID, Name: one.Name, Email: one.Email, Keys: one.Keys, Program: one.Program}
}

// people returns the author of a submission, or each member of its group.
func people(one grader.Result) []classlist.Submission {
	if len(one.Members) == 0 {
		return []classlist.Submission{whole(one)}
	}
	var members []classlist.Submission
	for _, id := range one.Members {
		members = append(members, classlist.Submission{ID: id, Program: one.Program, Member: true})
	}
	return members
}

func (f *filler) take(one grader.Result, id string, match classlist.Match) {
	label := grader.Person{ID: id, Name: one.Name, Note: match.Note}.Label()
	switch {
	case len(match.Students) == 0:
		f.filling.Unknown = append(f.filling.Unknown, label)
	case match.Note != "":
		f.filling.Notes = append(f.filling.Notes, label)
	}
	for _, at := range match.Students {
		f.taken[at] = append(f.taken[at], one)
		student := f.sheet.list.Students[at]
		if f.filling.Names[one.ID] = ""; len(match.Students) == 1 && len(one.Members) == 0 {
			f.filling.Names[one.ID] = student.Name
		}
		if student.Late != "" && f.sheet.list.Participant() != "" {
			f.filling.Late[one.ID] = student.Late
		}
		if student.Draft {
			f.filling.Drafts = append(f.filling.Drafts, grader.Person{ID: one.ID, Name: one.Name})
		}
	}
}

func (f *filler) fill() (Filling, error) {
	text, done := []byte{}, 0
	for i, student := range f.sheet.list.Students {
		change, err := f.change(i, student)
		if err != nil {
			return Filling{}, err
		}
		switch row := student.Row; {
		case change.New == "": // f.change has recorded why the cell is left alone
		case f.isThere(row, change.New):
			f.filling.Same++
		case f.at >= len(row.Cells):
			return Filling{}, &Error{f.sheet.file, row.Line, "the row has no cell for the points", "use the file as the platform exported it"}
		case f.Keep && f.hasGrade(row):
			change.Old = row.Text(f.at)
			f.filling.Kept = append(f.filling.Kept, change)
		default:
			old := row.Cells[f.at]
			text = append(append(text, f.sheet.text[done:old.Start]...), f.encoded(change.New)...)
			done, change.Old = old.End, old.Text
			f.filling.Changes = append(f.filling.Changes, change)
		}
	}
	f.filling.Text = append(text, f.sheet.text[done:]...)
	return f.filling, nil
}

// change returns the new value of a student's cell. If the cell must be left alone, the returned New
// field is "" and the reason is recorded in f.filling.
func (f *filler) change(at int, student classlist.Student) (Change, error) {
	change := Change{Line: student.Row.Line, Student: student.Label, Name: student.Name}
	person := grader.Person{ID: student.Label, Name: student.Name}
	theirs := f.taken[at]
	if len(theirs) == 0 {
		if f.ZeroMissing {
			if why := f.whyNoZero(at, student); why != "" {
				person.Note = "no zero: " + why
			} else {
				change.New = "0"
			}
		}
		f.filling.Missing = append(f.filling.Missing, person.Label())
		return change, nil
	}
	change.Name = cmp.Or(theirs[0].Name, student.Name)
	why := f.whyNot(student, theirs)
	if why == "" {
		score, err := f.score(theirs[0])
		if err != nil {
			return Change{}, err
		}
		change.New = f.written(score)
		if !f.isThere(student.Row, change.New) {
			why = f.whySkipped(student, score)
		}
	}
	if why != "" {
		change.New = ""
		f.filling.Unsure = append(f.filling.Unsure, Unsure{person.Label(), why})
	}
	return change, nil
}

// score returns the final score of a result, scaled to the sheet's maximum if Options.Scale is set.
func (f *filler) score(one grader.Result) (grader.Points, error) {
	switch limit := one.MaxScore; {
	case f.limit.points == 0 || f.limit.points == limit:
		return one.Score, nil
	case f.Scale && limit > 0:
		return (one.Score*f.limit.points*2 + limit) / (limit * 2), nil
	default:
		return 0, &Error{f.sheet.file, 0, fmt.Sprintf("the sheet gives at most %s points and the results at most %s", f.limit.points, limit),
			"set the assignment's maximum to match, or convert with --scale"}
	}
}

func (f *filler) written(score grader.Points) string {
	if f.limit.comma {
		return strings.Replace(score.String(), ".", ",", 1)
	}
	return score.String()
}

// whyNot returns the reason why a student's cell must not be filled, or "" if there is none. One such
// reason is text in the cell, such as EX for "excused", which the instructor entered on purpose.
func (f *filler) whyNot(student classlist.Student, theirs []grader.Result) string {
	switch before := student.Row.Text(f.at); {
	case len(theirs) > 1:
		var ids []string
		for _, one := range theirs {
			ids = append(ids, one.ID)
		}
		return "several submissions: " + strings.Join(ids, ", ")
	case theirs[0].Verdict == grader.JudgeError && theirs[0].GradedScore == nil:
		return "the grader failed, not the program: grade it again"
	case !isBlank(before) && before != "Needs Grading" && !f.hasGrade(student.Row):
		return fmt.Sprintf("the sheet says %q", before)
	}
	return ""
}

// whySkipped returns why Moodle's import would silently ignore a score, or "". See
// process_import_grades in mod/assign/feedback/offline/locallib.php.
func (f *filler) whySkipped(student classlist.Student, score grader.Points) string {
	switch sheet := f.sheet.list.Worksheet; {
	case f.at != sheet.Grade:
		return ""
	case sheet.Scale >= 0:
		return fmt.Sprintf("Moodle would skip %s, because the assignment is graded on a scale", score)
	case student.Locked:
		return fmt.Sprintf("Moodle would skip %s, because the grade is locked or overridden in its gradebook", score)
	case sheet.Maximum >= 0 && f.limit.points > 0 && score > f.limit.points:
		return fmt.Sprintf("Moodle would skip %s, because the maximum is %s", score, f.limit.points)
	}
	return ""
}

// whyNoZero returns why a student without a result must not get 0, or "".
func (f *filler) whyNoZero(at int, student classlist.Student) string {
	switch before := student.Row.Text(f.at); {
	case f.isThere(student.Row, "0"):
		return ""
	case !isBlank(before):
		return fmt.Sprintf("the sheet says %q", before)
	case student.HandedIn:
		return fmt.Sprintf("the status is %q", student.Status)
	}
	return cmp.Or(f.noZero[at], f.noZeros, f.whySkipped(student, 0))
}

func isBlank(cell string) bool { return cell == "" || cell == "-" }

func (f *filler) hasGrade(row table.Row) bool {
	_, isNumber := parsePoints(row.Text(f.at))
	return isNumber
}

// isThere reports whether a row already has the given points. It compares numbers, so "7.5" equals
// "7,50".
func (f *filler) isThere(one table.Row, points string) bool {
	before, isNumber := parsePoints(one.Text(f.at))
	after, _ := parsePoints(points)
	return isNumber && before == after
}

// encoded returns points as a CSV cell. It quotes a number with a decimal comma, because the comma may
// also be the cell separator.
func (f *filler) encoded(points string) string {
	if strings.Contains(points, ",") {
		return `"` + points + `"`
	}
	return points
}

func quoted(names []string) string {
	var texts []string
	for _, name := range names {
		texts = append(texts, strconv.Quote(name))
	}
	return strings.Join(texts, ", ")
}
