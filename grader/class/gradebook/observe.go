package gradebook

import (
	"crypto/sha256"
	"fmt"
	"strings"

	"isrgrade/grader/class/students"
	"isrgrade/grader/class/uploaded"
	"isrgrade/internal/textfmt"
)

// Observe reads a roster that is Moodle's worksheet, and returns what it says about the given submissions.
// The rows have no grades. If the worksheet is an older one, the error is an *Error.
func Observe(file string, content []byte, submissions []students.Student, options Options) ([]uploaded.Row, error) {
	roster, err := students.ParseRoster(file, content)
	if err != nil {
		return nil, err
	}
	sheet := &Sheet{file: file, text: content, list: roster.List()}
	column := sheet.list.Worksheet.GradeColumn
	sheetMax, _ := sheet.findMaximum(column) // it only helps to compare cells
	f := sheet.newFiller(column, sheetMax, options)
	matcher := sheet.list.Matcher(allAuthors(nil, submissions))
	for _, student := range submissions {
		for _, match := range authorsOfStudent(student).matches(matcher) {
			for _, at := range match.Students {
				f.identify(at, student.ID)
			}
		}
	}
	err = f.observe()
	return f.observed, err
}

// observe is where every sheet enters, once the submissions have their rows. It reads the students' status and
// dates, and refuses an older worksheet.
func (f *filler) observe() error {
	f.people = uploaded.Rows(f.Known).MarkRewrittenDates(f.readPeople())
	f.addSnapshots()
	for at, person := range f.people {
		for _, person.ID = range f.idsOf(at) {
			f.observed = append(f.observed, person)
		}
	}
	return f.checkAge()
}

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
			Submitted: student.Modified, Graded: student.GradeDate, IsReopened: student.Reopened, IsEmpty: student.NoSubmission,
			IsHandedIn: student.HandedIn, Cell: f.grade(student.Row.Text(list.Worksheet.GradeColumn)),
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
		older.Of, students.Person{ID: student.DisplayID, Name: student.Name}.Label(), date, older.Known)
	return &Error{f.sheet.file, student.Row.Line, what,
		"download the worksheet again, and give the new file, which your browser may save under another name"}
}

// warnOfNewAttempts warns of cells in which Blackboard shows an old grade and a later attempt. The sheet does not tell
// whether that attempt is the graded one.
func (f *filler) warnOfNewAttempts(rows []*row) {
	for _, r := range rows {
		if f.verifies && !r.isAccepted && len(r.results) > 0 && f.hasGrade(r.Row) && needsGrading.MatchString(r.cell) {
			const text = "the cell of %s says %q. If that attempt is not in your download, %s"
			warning := fmt.Sprintf(text, r.label(), r.cell, uploaded.DownloadAgain)
			f.filling.Warnings = append(f.filling.Warnings, warning)
		}
	}
}

// warnOfUnknownVersions warns if files were graded before any worksheet had shown their date.
func (f *filler) warnOfUnknownVersions(rows []*row) {
	count := 0
	for _, r := range rows {
		if r.person.Submission.IsUnconfirmed && !r.isAccepted && !f.hasNoFiles(r.at) {
			count++
		}
	}
	if count == 0 || !f.verifies {
		return
	}
	const text = "isrgrade cannot tell which version was graded for %s, because it read no worksheet with their " +
		"dates before the files. To be sure, download the submissions again, run isrgrade batch, and verify again"
	f.filling.Warnings = append(f.filling.Warnings, fmt.Sprintf(text, textfmt.Plural(count, "student", "students")))
}
