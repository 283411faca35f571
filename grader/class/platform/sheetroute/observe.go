package sheetroute

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
)

// This file reads who the students of a sheet are, and the dates of Moodle's worksheet.

// Observe reads a roster that is Moodle's worksheet, and returns what it says about class.Ungraded, and about the
// students without a submission. The rows have no grades. If the worksheet is an older one, the error is an
// *inputfile.Error.
func Observe(file string, content []byte, class gradeplan.ClassWork, known uploaded.Rows) ([]uploaded.Row, error) {
	roster, err := gradesheet.ParseRoster(file, content)
	if err != nil {
		return nil, err
	}
	sheet := &Sheet{file: file, text: content, list: roster.List()}
	at := sheet.list.Worksheet.GradeColumn
	sheetMax, _ := sheet.findMaximum(at) // It only helps to compare cells.
	c := sheet.newColumn(at, sheetMax)
	ids := c.newDirectory(class, nil).idsByRow(class.Authorships())
	refs, err := c.readRefs(ids, known)
	var rows []uploaded.Row
	for at, row := range refs {
		if ids[at] == nil {
			ids[at] = []string{class.IDOfAbsent(row)}
		}
		for _, row.ID = range ids[at] {
			rows = append(rows, row)
		}
	}
	return rows, err
}

// readRefs returns each [gradeplan.Recipient.Ref], given the ids of the students' submissions. It refuses a worksheet
// that is older than one in known.
func (c *column) readRefs(ids map[int][]string, known uploaded.Rows) (refs uploaded.Rows, err error) {
	digest := c.digest()
	for at, student := range c.list.Students {
		ref := uploaded.Row{ID: cmp.Or(ids[at]...), Name: student.Name, Email: student.Email, Keys: student.Keys}
		ref.Column = c.id
		ref.Submission.IsReopened = student.Status.IsReopened
		ref.Submission.FollowUp = student.FollowUp && !student.Status.IsReopened
		// The date of a reopened attempt only says when it was reopened.
		if student.Modified != "" && !student.Status.IsReopened {
			ref.Submission.Dates = []string{student.Modified}
			ref.Submission.Language = c.list.Header.Text(c.list.Worksheet.DateColumn)
		}
		if student.Modified != "" || student.GradeDate != "" { // Only Moodle's worksheet has dates.
			ref.Snapshot = c.snapshot(student, digest)
		}
		refs = append(refs, ref)
	}
	refs = known.MarkRewrittenDates(refs)
	return refs, c.checkAge(known.FindOlderDate(refs))
}

func (s *Sheet) digest() string { return fmt.Sprintf("%.8x", sha256.Sum256(s.text)) }

func (c *column) snapshot(student gradesheet.StudentRow, digest string) uploaded.Snapshot {
	return uploaded.Snapshot{
		Sheet: digest, Participant: student.ParticipantNumber(), Group: strings.Join(c.list.GroupCells(student), ""),
		Submitted: student.Modified, Graded: student.GradeDate,
		IsReopened: student.Status.IsReopened, IsEmpty: student.Status.Work == gradeplan.NoWork,
		IsHandedIn: student.Status.IsHandedIn(),
		Cell:       c.grade(student.Row.Text(c.list.Worksheet.GradeColumn)),
	}
}

// checkAge refuses a worksheet that is evidently older than one that was read before. It lacks the grades that were
// typed since, so an upload could undo them.
func (c *column) checkAge(older *uploaded.OlderDate) error {
	if older == nil {
		return nil
	}
	student := c.list.Students[older.Row]
	date := fmt.Sprintf("the date %q", older.Date)
	if older.Date == uploaded.NoDate {
		date = "no date"
	}
	const text = "this download is older than one that isrgrade has read: the %s of %s has %s here, and %q there"
	label := students.Person{ID: student.DisplayID, Name: student.Name}.Label()
	return c.errorAt(student.Row.Line, fmt.Sprintf(text, older.Of, label, date, older.Known),
		"download the worksheet again, and give the new file, which your browser may save under another name")
}
