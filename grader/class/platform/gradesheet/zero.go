package gradesheet

import (
	"cmp"
	"fmt"
	"slices"
)

const useEnglish = "download the worksheet with Moodle's language set to English"

// WhyNoZero returns why the status of a student without a result forbids a zero, or "". In Moodle's worksheet, only a
// status that is known to mean "no submission" allows one, since any other may stand for work that the download lacks.
func (l *List) WhyNoZero(student Student) (why, advice string) {
	switch isWorksheet := l.IsWorksheet(); {
	case student.HandedIn || student.Extension != "":
		return fmt.Sprintf("the status is %q", cmp.Or(student.Status, student.Extension)), ""
	case isWorksheet && !student.NoSubmission && student.Status != "":
		return fmt.Sprintf("isrgrade does not know the status %q", student.Status), useEnglish
	case isWorksheet && !student.NoSubmission:
		return "the row has no status that isrgrade can read", useEnglish
	case isWorksheet && student.OwnDueDate == noDueDate:
		return "the row has no due date, unlike others, so the student may still have time", ""
	case isWorksheet && student.OwnDueDate != "":
		const text = "the student has another due date (%s), and the status does not say that it has passed"
		return fmt.Sprintf(text, student.OwnDueDate), ""
	}
	return "", ""
}

// RowsOfPerson returns the students who may be a person of whom only an id and perhaps a name are known. If exactly one
// has that id and that name, it is nobody else.
func (l *List) RowsOfPerson(id, name string) (rows []int, isExact bool) {
	var exact []int
	for _, column := range append([]keyColumn{l.participants}, l.columns.keys...) {
		at, hasID := column.rows[normalizeKey(id)]
		if hasID && (name == "" || parseName(name).compare(l.Students[at].parsedName) >= nameExtends) {
			exact = append(exact, at)
		}
	}
	if exact = slices.Compact(exact); len(exact) == 1 {
		return exact, true
	}
	return l.PossibleAuthors(Author{ID: id, Name: name}), false
}

// Claimants returns the students who must get no zero because a submission may be theirs, and whether it may be
// anybody's.
func (l *List) Claimants(s Author, match Match) (rows []int, anybody bool) {
	rows = match.Students
	if len(rows) == 0 {
		rows = l.PossibleAuthors(s)
	}
	return rows, match.MayHaveOtherAuthors || len(rows) == 0 && s.Name == ""
}
