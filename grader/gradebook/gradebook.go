// Package gradebook fills in the CSV grade sheets that learning platforms export and import. It
// writes points into one column and leaves every other byte unchanged.
//
// Invariants:
//   - Only cells of the chosen column change, and only for students who have points or get
//     a zero on request.
//   - A student is matched by id, login or address, unless the name contradicts it. A name
//     alone suffices only for a Moodle group and for Brightspace.
//   - Uncertain scores are reported instead of filled in: two submissions of one student, a
//     judge error, a different maximum, or a cell that Moodle's import would skip.
package gradebook

import (
	"bytes"
	"fmt"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/classlist"
	"isrgrade/grader/table"
)

// Sheet is a parsed grade sheet.
type Sheet struct {
	file string // for errors
	text []byte
	list *classlist.List
}

// Error describes a problem with a sheet or with the options, and how to correct it.
type Error struct {
	File       string
	Line       int // from 1; 0 for the sheet as a whole
	What, Want string
}

func (e *Error) Error() string {
	where := e.File
	if e.Line > 0 {
		where = fmt.Sprintf("%s:%d", e.File, e.Line)
	}
	return fmt.Sprintf("%s: %s; %s", where, e.What, e.Want)
}

// Read reads a sheet: CSV in UTF-8 with a header row, perhaps below a title, and cells
// separated by commas, semicolons or tabs. file names it in errors, which are *Error.
func Read(file string, text []byte) (*Sheet, error) {
	const useCSV = "use the CSV file as the platform exported it, or save it as CSV UTF-8"
	if format := classlist.Workbook(text); format != "" {
		return nil, &Error{file, 0, "this is " + format, useCSV}
	}
	if at := table.FirstNoText(text); at >= 0 {
		line := 1 + bytes.Count(text[:at], []byte("\n"))
		return nil, &Error{file, line, "this is not UTF-8 text", useCSV}
	}
	list, problem := classlist.FromCSV(text)
	if problem != nil {
		return nil, &Error{file, problem.Line, problem.What, problem.Want}
	}
	return &Sheet{file, text, list}, nil
}

// Change is a cell whose points change.
type Change struct {
	Line     int    // of the sheet, from 1
	Student  string // the key by which the student was found
	Name     string // as the results have it
	Old, New string
}

// Replaces reports whether the cell had a grade, perhaps one entered by hand.
func (c Change) Replaces() bool {
	_, isNumber := parsePoints(strings.TrimSpace(c.Old))
	return isNumber
}

// Unsure is a student whose row was found but not filled in, with the reason.
type Unsure struct{ Student, Why string }

// Filling is the result of filling a sheet.
type Filling struct {
	Text    []byte // the sheet, filled
	Column  string
	Changes []Change
	Same    int      // rows that had these points already
	Unknown []string // submissions without a row
	Missing []string // rows of students without a submission
	Unsure  []Unsure
	Notes   []string // matches that the instructor should check
	Kept    []Change // what Options.Keep prevented
	// Names has, by id, the sheet's name for each submission that has a row; "" for a group's.
	Names map[string]string
	// HasStatus reports whether the sheet marks drafts, as Moodle's does.
	HasStatus bool
	Drafts    []grader.Person
}

// Options control how a sheet is filled.
type Options struct {
	Column      string // "" selects the only column for points
	Scale       bool   // convert the points to the sheet's maximum; without it another maximum is an error
	Keep        bool   // leave the cells that have a grade
	ZeroMissing bool   // put 0 into the empty cells of students who handed in nothing
	// Ungraded are submissions without a result, and NoProgram students who handed in something
	// else. ZeroMissing skips both.
	Ungraded  []grader.Result
	NoProgram []grader.Person
}

// Fill is FillWith for the options Column and Scale.
//
// Deprecated: Use FillWith.
func (s *Sheet) Fill(results []grader.Result, column string, scale bool) (Filling, error) {
	return s.FillWith(results, Options{Column: column, Scale: scale})
}

// FillWith puts the final scores of results into a column. Errors are *Error.
func (s *Sheet) FillWith(results []grader.Result, options Options) (Filling, error) {
	if err := s.checkLanguage(results); err != nil {
		return Filling{}, err
	}
	at, err := s.column(options.Column)
	if err != nil {
		return Filling{}, err
	}
	limit, err := s.maximum(at)
	if err != nil {
		return Filling{}, err
	}
	f := filler{Options: options, sheet: s, at: at, limit: limit, taken: map[int][]grader.Result{}, noZero: map[int]string{}}
	f.filling = Filling{Column: s.list.Header.Text(at), Names: map[string]string{}, HasStatus: s.list.Worksheet.HasStatus()}
	f.assign(results)
	return f.fill()
}
