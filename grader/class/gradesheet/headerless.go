package gradesheet

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"isrgrade/grader/internal/table"
)

// A list whose headings are all unknown may have no header row at all. Its first student would then be lost.

// LacksHeader returns the problem of a list whose header is a student's row.
func (l *List) LacksHeader() *Problem {
	what := fmt.Sprintf("the list seems to have no header row, since %q looks like a student", l.Header.Texts())
	return &Problem{l.Header.Line, what, "start it with a row of headings, and call the column of the ids id"}
}

// A shape is what a value has in common with the others in its column, but usually not with their heading.
type shape struct{ isAddress, hasDigit, isCapitalized bool }

func shapeOf(text string) shape {
	if strings.Contains(text, "@") {
		return shape{isAddress: true}
	}
	first, _ := utf8.DecodeRuneInString(text)
	return shape{hasDigit: strings.ContainsFunc(text, unicode.IsDigit), isCapitalized: unicode.IsUpper(first)}
}

// beginsWithStudent reports whether the header looks like the rows below it, given the index of their column of ids.
func (l *List) beginsWithStudent(idColumn int) bool {
	id := l.Header.Text(idColumn)
	headings := []string{"netid", "uid", "user", "userid", "account"}
	if slices.Contains(headings, NormalizeTitle(id)) || l.hasNameHeading() {
		return false
	}
	allResemble := true
	for at, heading := range l.Header.Texts() {
		form := shapeOf(heading)
		resembles := slices.ContainsFunc(l.Rows, func(row table.Row) bool {
			return row.Text(at) != "" && shapeOf(row.Text(at)) == form
		})
		if resembles && (form.isAddress || form.hasDigit && at == idColumn) {
			return true
		}
		allResemble = allResemble && (resembles || heading == "")
	}
	return allResemble
}

// hasNameHeading reports whether the header has a known heading of names. The word "Student" is a role instead if a
// row below has it too.
func (l *List) hasNameHeading() bool {
	at := max(l.columns.name, l.columns.firstName, l.columns.lastName)
	isRole := func(row table.Row) bool {
		return row.Text(at) == l.Header.Text(at) && !slices.Equal(row.Texts(), l.Header.Texts())
	}
	return at >= 0 && !slices.ContainsFunc(l.Rows, isRole)
}
