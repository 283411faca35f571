package gradebook

import (
	"crypto/sha256"
	"fmt"
	"strings"

	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/result"
)

// addSnapshots records in f.people the cells that show the age of Moodle's worksheet. No other sheet has dates.
func (f *filler) addSnapshots() {
	list := f.sheet.list
	digest := fmt.Sprintf("%.8x", sha256.Sum256(f.sheet.text))
	for at, student := range list.Students {
		if student.Modified == "" && student.GradeDate == "" {
			continue
		}
		f.people[at].Snapshot = uploaded.Snapshot{
			Sheet: digest, Participant: student.ParticipantNumber(), Group: strings.Join(list.GroupCells(student), ""),
			Submitted: student.Modified, Graded: student.GradeDate, IsReopened: student.Reopened,
			Cell: f.grade(student.Row.Text(list.Worksheet.GradeColumn)),
		}
	}
}

// checkAge refuses a worksheet that is evidently older than one that was read before. It lacks the grades that were typed
// since, so an upload could undo them.
func (f *filler) checkAge() error {
	older := uploaded.Rows(f.Known).FindOlderDate(f.people)
	if older == nil {
		return nil
	}
	student := f.sheet.list.Students[older.Row]
	date := fmt.Sprintf("the date %q", older.Date)
	if older.Date == uploaded.NoDate {
		date = "no date"
	}
	what := fmt.Sprintf("this download is older than one that isrgrade has read: the %s of %s has %s here, and %q there",
		older.Of, result.Person{ID: student.DisplayID, Name: student.Name}.Label(), date, older.Known)
	return &Error{f.sheet.file, student.Row.Line, what,
		"download the worksheet again, and give the new file, which your browser may save under another name"}
}
