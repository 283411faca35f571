package gradesheet

import (
	"slices"

	"isrgrade/internal/inputfile"
)

// A Roster is the parsed list of the students who are enrolled in a course.
type Roster struct {
	file string
	list *List
}

// IsWorksheet reports whether the roster is Moodle's grading worksheet.
func (r *Roster) IsWorksheet() bool { return r.list.IsWorksheet() }

// Reopened returns the ids of the students whose newest attempt is reopened and empty. The receiver may be nil.
func (r *Roster) Reopened() map[string]bool {
	if r == nil {
		return nil
	}
	ids := map[string]bool{}
	for at, student := range r.list.Students {
		if student.Status.IsReopened {
			ids[r.person(at).ID] = true
		}
	}
	return ids
}

// ChangesLateness reports whether r says something new about the lateness of any of its students, or seems to. A column
// that is gone says nothing.
func (r *Roster) ChangesLateness(earlier *Roster) bool {
	before := map[string]StudentRow{}
	for at, student := range earlier.list.Students {
		before[earlier.person(at).ID] = student
	}
	for at, student := range r.list.Students {
		last := before[r.person(at).ID]
		differs := student.Status.Late != last.Status.Late || student.LateCell != last.LateCell
		if differs && student.Status.Late.IsStated() {
			return true
		}
	}
	return !slices.Equal(r.UnreadLateColumns(), earlier.UnreadLateColumns())
}

// OwnLateCells returns the cells of the instructor's own column for lateness, by the id of their row. It returns nil
// without such a column. The receiver may be nil.
func (r *Roster) OwnLateCells() map[string]string {
	if r == nil || !r.list.HasOwnLateColumn {
		return nil
	}
	cells := map[string]string{}
	for at, student := range r.list.Students {
		cells[r.person(at).ID] = student.LateCell
	}
	return cells
}

// UnreadLateColumns returns [List.UnreadLateColumns]. The receiver may be nil.
func (r *Roster) UnreadLateColumns() []string {
	if r == nil {
		return nil
	}
	return r.list.UnreadLateColumns
}

// ParseRoster reads the content of a roster's file. Errors in it are *inputfile.Error.
func ParseRoster(file string, content []byte) (*Roster, error) {
	list, problem := parseList(content)
	if problem != nil {
		return nil, problem.In(file)
	}
	return &Roster{file, list}, nil
}

func parseList(content []byte) (*List, *inputfile.Error) {
	switch format := WorkbookFormat(content); format {
	case "": // not a workbook
		text, problem := inputfile.Text(content)
		if problem != nil {
			problem.Remedy = `save the file as "CSV UTF-8"`
			return nil, problem
		}
		return FromCSV(text)
	case XLSX:
		return FromXLSX(content)
	default:
		return nil, inputfile.ErrorAt(1, "this is "+format, `save it as "CSV UTF-8" or .xlsx`)
	}
}

// List returns the roster's table.
func (r *Roster) List() *List { return r.list }
