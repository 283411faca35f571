// Package gradesheet finds the students in a roster or a grade sheet, and decides
// which of them a submission belongs to.
package gradesheet

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/internal/table"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/lists"
)

// List is a table with one row for each student.
type List struct {
	Separator string // between the cells of a CSV file
	Header    table.Row
	Rows      []table.Row  // all rows below the header, except the rows of sums at the end
	Students  []StudentRow // the rows that have an id
	Worksheet Worksheet    // the indices of the columns that only Moodle's grading worksheet has
	// HasOwnLateColumn is set if the column for lateness is the instructor's, and not one that a platform exports.
	HasOwnLateColumn bool
	// UnreadLateColumns has the headings that seem to be about lateness, if no column for it is read.
	UnreadLateColumns []string
	columns           columns
	attempts          map[string][]attemptRow // by user name; nil unless the list is Classroom 50's scores.csv
	// In Moodle's grading worksheet, ids look like "Participant 501". participantPrefix holds that
	// word, in the worksheet's language, and participants indexes the rows by the number. Both are
	// empty for other tables.
	participantPrefix string
	participants      keyColumn
}

// A StudentRow is a row of a roster or grade sheet that has an id, a login or an email address.
type StudentRow struct {
	Row         table.Row
	DisplayID   string   // the first of the student's ids, exactly as the table writes it
	Keys        []string // ids, logins and email addresses
	Name, Email string
	Identifier  string           // the cell in the column titled "Identifier"
	IsTest      bool             // the account that Canvas adds when an instructor opens the Student View
	Status      gradeplan.Status // a sheet other than Moodle's worksheet has at most the lateness
	// Status.Late is about the version of the work that Gradescope's SubmissionID, or Classroom 50's tag of or link to
	// a Commit, names.
	SubmissionID, Commit string
	// LateCell is the cell from which late.FromCell has read Status.Late, with the unit that its heading gives.
	LateCell string
	// The remaining fields come from Moodle's grading worksheet.
	Modified     string // the date of the submission's last change; "-" without a submission
	FollowUp     bool   // the submission is newer than the grade
	Locked       bool   // the grade cannot be changed
	GradeDate    string // the date of the last change to the grade or feedback; "-" without one
	HasGradeDate bool   // somebody has saved a grade or feedback

	parsedName     personName   // Name, parsed
	submissionTime string       // Gradescope's, which names the version in the export of a course
	attempts       []attemptRow // what all of the student's rows say about commits
}

// FromCSV reads a list from UTF-8 text. It tries each possible separator, and uses the one that yields the most
// recognized columns, or else the most cells in the first row.
func FromCSV(text []byte) (*List, *inputfile.Error) {
	best := reading{known: -1}
	for _, separator := range table.Separators(text) {
		r := readWith(text, separator)
		if r.known > best.known || r.known == best.known && r.width > best.width {
			best = r
		}
	}
	if best.problem != nil {
		return nil, best.problem
	}
	list, problem := FromRows(best.rows)
	if problem == nil {
		list.Separator = string(best.separator)
	}
	return list, problem
}

// A reading is the outcome of parsing a text with one separator.
type reading struct {
	separator byte
	rows      []table.Row
	problem   *inputfile.Error
	known     int // the number of recognized columns; 0 after a problem
	width     int // the number of cells in the first row
}

func readWith(text []byte, separator byte) reading {
	r := reading{separator: separator}
	r.rows, r.problem = table.Rows(text, separator)
	if len(r.rows) > 0 {
		r.width = len(r.rows[0].Cells)
	}
	if r.problem != nil {
		return r
	}
	_, r.known = findHeader(r.rows)
	if r.known == 0 {
		// No title is recognized, but the rows still form a list if they are a Moodle worksheet in an unknown language.
		if _, problem := FromRows(r.rows); problem == nil {
			r.known = 1
		}
	}
	return r
}

// FromRows reads a list from rows. Title rows may precede the header.
func FromRows(rows []table.Row) (*List, *inputfile.Error) {
	if len(rows) == 0 {
		return nil, inputfile.ErrorAt(1, "the file is empty", "start with a header row such as id,name")
	}
	at, known := findHeader(rows)
	if known == 0 {
		at = findWorksheetHeader(rows)
	}
	l := &List{Header: rows[at], Rows: rows[at+1:], columns: findColumns(rows[at])}
	l.findWorksheet()
	if len(l.columns.keys) == 0 {
		if list, problem := fromUnknownHeadings(rows); list != nil || problem != nil {
			return list, problem
		}
		return nil, inputfile.ErrorAt(rows[0].Line, fmt.Sprintf("no column of %q holds an id", rows[0].Texts()),
			"a header such as ID, SIS Login ID, Identifier, Username or Email address is needed; "+
				"if the headers are in another language, download the file again in English")
	}
	if problem := l.addRows(); problem != nil {
		return nil, problem
	}
	return l, nil
}

// add indexes a row. It skips a repeated header and rows without an id, such as Canvas's
// "Points Possible".
func (l *List) add(row table.Row) *inputfile.Error {
	if !l.HasID(row) || slices.Equal(row.Texts(), l.Header.Texts()) {
		return nil
	}
	if extra := row.Texts()[min(len(row.Cells), len(l.Header.Cells)):]; strings.Join(extra, "") != "" {
		what := fmt.Sprintf("the row has %d cells and the header %d", len(row.Cells), len(l.Header.Cells))
		return inputfile.ErrorAt(row.Line, what, "put quotes around a cell that contains the separator")
	}
	c := l.columns
	student := StudentRow{Row: row, Identifier: row.Text(c.identifier)}
	if c.late >= 0 {
		l.readLateness(&student)
	}
	student.Name = cmp.Or(row.Text(c.name), strings.TrimSpace(row.Text(c.firstName)+" "+row.Text(c.lastName)))
	student.parsedName = parseName(student.Name)
	student.IsTest = l.isTestStudent(student)
	l.Worksheet.fillStudent(&student)
	for _, column := range c.keys { // the columns of ids, logins and email addresses
		text := row.Text(column.index)
		key := normalizeKey(text)
		if key == "" {
			continue
		}
		if table.IsShortened(text) {
			return inputfile.ErrorAt(row.Line, fmt.Sprintf("a spreadsheet shortened the id %q", text), table.KeepIDs)
		}
		if before, taken := column.rows[key]; taken {
			what := fmt.Sprintf("%q also appears on line %d", text, l.Students[before].Row.Line)
			return inputfile.ErrorAt(row.Line, what, "each student needs exactly one row")
		}
		column.rows[key] = len(l.Students)
		student.DisplayID = cmp.Or(student.DisplayID, text)
		student.Keys = lists.AppendNew(student.Keys, table.ID(text))
		if column.kind == emailKey {
			student.Email = cmp.Or(student.Email, text)
		}
	}
	l.Students = append(l.Students, student)
	return nil
}

// isTestStudent recognizes Canvas's test student. Unlike a real student of that name, it has no id in the school's system.
func (l *List) isTestStudent(student StudentRow) bool {
	c := l.columns
	isCanvas := c.hasCanvasIDs() || NormalizeTitle(l.Header.Text(c.name)) == "student"
	hasSchoolID := slices.ContainsFunc(c.keysTitled("sis user id"), func(key keyColumn) bool { return student.Row.Text(key.index) != "" })
	return isCanvas && !hasSchoolID && slices.Contains([]string{"student, test", "test student"}, NormalizeTitle(student.Name))
}

// findParticipants recognizes Moodle's grading worksheet in any language: a column of
// ids in which every cell is the same word followed by a number.
func (l *List) findParticipants() {
	for _, column := range l.columns.keys {
		word, rows := "", map[string]int{}
		for i, student := range l.Students {
			text := student.Row.Text(column.index)
			prefix := participantWord(text)
			if prefix == "" || i > 0 && prefix != word {
				break
			}
			word, rows[text[len(prefix):]] = prefix, i
		}
		if column.kind == idKey && len(rows) == len(l.Students) && word != "" {
			column.rows = rows
			l.participantPrefix, l.participants = strings.TrimSpace(word), column
			return
		}
	}
}

// ParticipantPrefix returns the word that precedes the numbers in ids such as "Participant 501", if the list
// looks like Moodle's grading worksheet. Otherwise it returns "".
func (l *List) ParticipantPrefix() string { return l.participantPrefix }

// ParticipantNumber returns the number in an id such as "Participant 501", or "" if the student has no such id.
func (s StudentRow) ParticipantNumber() string {
	id := cmp.Or(s.Identifier, s.Row.Text(0))
	if word := participantWord(id); word != "" {
		return id[len(word):]
	}
	return ""
}

// GroupCells returns a student's cells in the columns that may hold the group.
func (l *List) GroupCells(student StudentRow) (cells []string) {
	for _, at := range l.columns.groups {
		cells = append(cells, student.Row.Text(at))
	}
	return cells
}

// IsIDColumn reports whether a column identifies students.
func (l *List) IsIDColumn(at int) bool {
	return slices.ContainsFunc(l.columns.keys, func(key keyColumn) bool { return key.index == at })
}

// HasID reports whether a row has an id. The title of the row with the maximum points is none.
func (l *List) HasID(row table.Row) bool {
	return slices.ContainsFunc(l.columns.keys, func(key keyColumn) bool {
		text := row.Text(key.index)
		return normalizeKey(text) != "" && !isTitleOfMaximum(text)
	})
}

// normalizeKey returns an id, login or email address in the form in which keys are compared.
func normalizeKey(key string) string { return strings.ToLower(table.ID(key)) }

// WorkbookFormat describes the format of content if it is a binary spreadsheet or a zip archive. For anything
// else, such as CSV, it returns "".
func WorkbookFormat(content []byte) string {
	switch {
	case bytes.HasPrefix(content, []byte("\xd0\xcf\x11\xe0")):
		return "an old or encrypted Excel workbook (.xls)"
	case !bytes.HasPrefix(content, []byte("PK\x03\x04")):
		return ""
	case bytes.Contains(content, []byte("xl/workbook.xml")):
		return XLSX
	case bytes.Contains(content, []byte("opendocument.spreadsheet")):
		return "an OpenDocument spreadsheet (.ods)"
	default:
		return "a zip archive or a workbook in an unknown format"
	}
}

// XLSX is the description that [WorkbookFormat] returns for an .xlsx file.
const XLSX = "an Excel workbook (.xlsx)"
