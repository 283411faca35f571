package collect

import (
	"errors"
	"fmt"
	"io/fs"

	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
)

// Roster is a list of students, as learning platforms export it.
type Roster struct {
	List   *gradesheet.Roster
	Source *folder.Roster // the file, for the copy in the output folder
}

// Stored returns the roster's file, or nil if r is nil.
func (r *Roster) Stored() *folder.Roster {
	if r == nil {
		return nil
	}
	return r.Source
}

// ReadRoster reads an .xlsx workbook or a CSV file with a header row, perhaps below a
// title; cells are separated by commas, semicolons or tabs. The text is UTF-8, or UTF-16
// with a byte order mark. Errors in it are *inputfile.Error.
func ReadRoster(file string) (*Roster, error) {
	text, err := inputfile.Read(file, MaxSheetSize)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("the roster %s does not exist; give the path of the class list or gradebook", file)
	}
	if err != nil {
		return nil, fmt.Errorf("read the roster: %w", err)
	}
	return ParseRoster(file, text)
}

func ParseRoster(file string, content []byte) (*Roster, error) {
	list, err := gradesheet.ParseRoster(file, content)
	if err != nil {
		return nil, err
	}
	return &Roster{list, &folder.Roster{File: osfile.AbsPath(file), Content: content}}, nil
}

// Listed returns the parsed roster, or nil if r is nil.
func (r *Roster) Listed() *gradesheet.Roster {
	if r == nil {
		return nil
	}
	return r.List
}

// IsWorksheet reports whether the roster is Moodle's grading worksheet. The receiver may be nil.
func (r *Roster) IsWorksheet() bool { return r != nil && r.List.IsWorksheet() }

// Join adds the roster's names to the submissions, matching by id or email address, and returns the
// students and submissions that do not pair up. A group's submission belongs to each member. If a
// student has several submissions, all are graded, and the instructor decides which counts.
func (r *Roster) Join(submissions []Submission) *students.RosterGaps {
	joined := ToStored(submissions)
	gaps := r.List.Join(joined)
	for i, student := range joined {
		e := &submissions[i]
		e.Name = student.Name
		e.Members = student.Members
		e.Aliases = student.Aliases
		e.Keys = student.Keys
		e.RosterIDs = student.RosterIDs
		e.Late = student.Late
	}
	return gaps
}

// MissingSubmissions returns a submission without files for each student in gaps.Missing. The receiver and gaps may be
// nil.
func (r *Roster) MissingSubmissions(gaps *students.RosterGaps) []Submission {
	return FromStored(r.Listed().Missing(gaps))
}

// This file stores and recalls the sheet, the column and the --scale that "grades fill" and "grades verify" were given.

// MaxSheetSize is the size of the largest roster or grade sheet that is read.
const MaxSheetSize = 64 * inputfile.MiB
