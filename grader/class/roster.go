package class

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
)

// Roster is a list of students, as learning platforms export it.
type Roster struct {
	list   *students.Roster
	source *folder.Roster // the file, for the copy in the output folder
}

// stored returns the roster's file, or nil if r is nil.
func (r *Roster) stored() *folder.Roster {
	if r == nil {
		return nil
	}
	return r.source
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
	return parseRoster(file, text)
}

func parseRoster(file string, content []byte) (*Roster, error) {
	list, err := students.ParseRoster(file, content)
	if err != nil {
		return nil, err
	}
	return &Roster{list, &folder.Roster{File: osfile.AbsPath(file), Content: content}}, nil
}

// listed returns the parsed roster, or nil if r is nil.
func (r *Roster) listed() *students.Roster {
	if r == nil {
		return nil
	}
	return r.list
}

// IsWorksheet reports whether the roster is Moodle's grading worksheet. The receiver may be nil.
func (r *Roster) IsWorksheet() bool { return r != nil && r.list.IsWorksheet() }

// Join adds the roster's names to the submissions, matching by id or email address, and returns the
// students and submissions that do not pair up. A group's submission belongs to each member. If a
// student has several submissions, all are graded, and the instructor decides which counts.
func (r *Roster) Join(submissions []Submission) *students.RosterGaps {
	joined := toStored(submissions)
	gaps := r.list.Join(joined)
	for i, student := range joined {
		e := &submissions[i]
		e.Name, e.Members, e.Aliases, e.Keys, e.Late = student.Name, student.Members, student.Aliases, student.Keys, student.Late
	}
	return gaps
}

// JoinRoster is like [Roster.Join], and adds a note on which columns were read if the roster lacks names or ids. It
// returns an *inputfile.Error if the roster has no column of ids, or is new and has no header row.
func (m *StoredState) JoinRoster(r *Roster, submissions []Submission) (*students.RosterGaps, error) {
	gaps := r.Join(submissions)
	if err := r.list.CheckHeader(toStored(submissions)); err != nil {
		if !bytes.Equal(r.source.Content, m.roster.Content) {
			return gaps, err
		}
		m.note("%v; then give it with --roster", err) // An earlier run has accepted it.
	}
	note, err := r.list.CheckColumns(len(submissions), gaps)
	if note != "" {
		m.note("%s", note)
	}
	return gaps, err
}

// missingSubmissions returns a submission without files for each student in gaps.Missing. The receiver and gaps may be
// nil.
func (r *Roster) missingSubmissions(gaps *students.RosterGaps) []Submission {
	return fromStored(r.listed().Missing(gaps))
}
