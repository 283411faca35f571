package gradesheet

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"isrgrade/grader/internal/table"
	"isrgrade/internal/inputfile"
)

// A list whose headings are all unknown may have no header row at all. Its first student would then be lost.

// CheckHeader returns a problem if the list's first row is evidently a student's. A mere word is no evidence, since a
// heading such as "uniqname" looks like the logins below it. The parser does not call CheckHeader, because a roster
// that an output folder has stored must still open.
func (l *List) CheckHeader(class []Author) *inputfile.Error {
	hasKnownHeading := len(l.columns.keysTitled("")) < len(l.columns.keys)
	if hasKnownHeading || l.IsWorksheet() || !l.WithIDColumnOf(class).beginsWithStudent(class) {
		return nil
	}
	what := fmt.Sprintf("the list seems to have no header row, since %q looks like a student", l.Header.Texts())
	return inputfile.ErrorAt(l.Header.Line, what, "start it with a row of headings, and call the column of the ids id")
}

func (l *List) beginsWithStudent(class []Author) bool {
	if at := max(l.columns.name, l.columns.firstName, l.columns.lastName); at >= 0 {
		// A heading of names is known. The word "Student" is a role instead if a row below has it too.
		return slices.ContainsFunc(l.Rows, func(row table.Row) bool {
			return row.Text(at) == l.Header.Text(at) && !slices.Equal(row.Texts(), l.Header.Texts())
		})
	}
	for at, text := range l.Header.Texts() {
		isAuthor := func(author Author) bool { return normalizeKey(author.ID) == normalizeKey(text) }
		if l.IsIDColumn(at) && slices.ContainsFunc(class, isAuthor) || l.beginsWithValue(at) {
			return true
		}
	}
	return false
}

// minIDDigits is the number of digits from which a number is an id, and not a year or the number of a task.
const minIDDigits = 5

// beginsWithValue reports whether the first cell of a column is an address, an id with digits or a row's number, like
// a cell below it.
func (l *List) beginsWithValue(at int) bool {
	form := shapeOf(l.Header.Text(at))
	isNumbered := form.digits > 0 && (at == 0 || l.IsIDColumn(at) || form.digits >= minIDDigits)
	isAlike := func(row table.Row) bool { return shapeOf(row.Text(at)) == form }
	return (form.isAddress || isNumbered) && slices.ContainsFunc(l.Rows, isAlike)
}

// A shape is what an address or an id has in common with the others in its column.
type shape struct {
	isAddress, isCapitalized bool
	digits                   int
}

func shapeOf(text string) shape {
	if strings.Contains(text, "@") {
		return shape{isAddress: true}
	}
	first, _ := utf8.DecodeRuneInString(text)
	form := shape{isCapitalized: unicode.IsUpper(first)}
	for _, r := range text {
		if unicode.IsDigit(r) {
			form.digits++
		}
	}
	return form
}
