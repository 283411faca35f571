package gradesheet

import (
	"slices"
)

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
