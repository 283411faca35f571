package students

import (
	"bytes"
	"fmt"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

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
		text, err := rosterText(file, content)
		if err != nil {
			return nil, err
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

// rosterText decodes UTF-8, or UTF-16 with a byte order mark. It returns a *RosterError for any other
// encoding, because those cannot be told apart and a wrong guess would silently corrupt names.
func rosterText(file string, text []byte) ([]byte, error) {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), text)
	if err != nil {
		return nil, fmt.Errorf("decode %s: %w", file, err)
	}
	if at := inputfile.IndexNonText(text); at >= 0 {
		line := 1 + bytes.Count(text[:at], []byte("\n"))
		return nil, &RosterError{file, line, fmt.Sprintf("the byte %#02x is not valid UTF-8", text[at]), `save the file as "CSV UTF-8"`}
	}
	return text, nil
}

// List returns the roster's table.
func (r *Roster) List() *gradesheet.List { return r.list }
