package students

import (
	"fmt"

	"isrgrade/grader/class/gradesheet"
	"isrgrade/internal/inputfile"
)

// A Roster is the parsed list of the students who are enrolled in a course.
type Roster struct {
	file string
	list *gradesheet.List
}

// IsWorksheet reports whether the roster is Moodle's grading worksheet.
func (r *Roster) IsWorksheet() bool { return r.list.IsWorksheet() }

// RosterError describes a mistake in a roster and how to correct it.
type RosterError struct {
	File string
	Line int // the line number, counted from 1
	What string
	Want string // the remedy
}

func (e *RosterError) Error() string {
	return fmt.Sprintf("%s:%d: %s; %s", e.File, e.Line, e.What, e.Want)
}

// ParseRoster reads the content of a roster's file. Errors in it are *RosterError.
func ParseRoster(file string, content []byte) (*Roster, error) {
	var list *gradesheet.List
	var problem *gradesheet.Problem
	switch format := gradesheet.WorkbookFormat(content); format {
	case "": // not a workbook
		text, notText := inputfile.Text(content)
		if notText != nil {
			return nil, &RosterError{file, notText.Line, notText.What, `save the file as "CSV UTF-8"`}
		}
		list, problem = gradesheet.FromCSV(text)
	case gradesheet.XLSX:
		list, problem = gradesheet.FromXLSX(content)
	default:
		return nil, &RosterError{file, 1, "this is " + format, `save it as "CSV UTF-8" or .xlsx`}
	}
	if problem != nil {
		return nil, &RosterError{file, problem.Line, problem.What, problem.Remedy}
	}
	return &Roster{file, list}, nil
}

// List returns the roster's table.
func (r *Roster) List() *gradesheet.List { return r.list }
