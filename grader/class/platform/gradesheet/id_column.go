package gradesheet

import (
	"regexp"
	"slices"
	"sync"

	"isrgrade/grader/internal/table"
	"isrgrade/internal/inputfile"
)

// Each school has its own heading for ids, such as NetID. This file finds such a column by its values. A submission
// still belongs only to a row that has its id.

var (
	idPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^[\pL\pN._@+-]+$`) })
	// unlikelyID matches what is more probably a name, a score or the number of a row.
	unlikelyID = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^(\p{Lu}\p{Ll}[\pL-]*|\d{1,3}(\.\d+)?)$`)
	})
)

// fromUnknownHeadings reads a table in which no heading of ids is known. It returns nil and no problem if no column
// looks like one of ids. [List.WithIDColumnOf] adds the right column if this function takes another.
func fromUnknownHeadings(rows []table.Row) (*List, *inputfile.Error) {
	width := func(row table.Row) int {
		return len(slices.DeleteFunc(row.Texts(), func(text string) bool { return text == "" }))
	}
	header := 0
	for at, row := range rows[:min(len(rows), 1+maxTitleRows)] {
		// A row of students may be wider than the header, if a column has no heading.
		isHeader := findColumns(rows[header]).hasNames()
		if !isHeader && (width(row) > width(rows[header]) || findColumns(row).hasNames()) {
			header = at
		}
	}
	l := &List{Header: rows[header], Rows: rows[header+1:], columns: findColumns(rows[header])}
	l.findWorksheet()
	var likely, unlikely []int
	for at := range l.Header.Cells {
		ids := l.possibleIDs(at)
		if 2*len(slices.DeleteFunc(slices.Clone(ids), unlikelyID().MatchString)) > len(ids) {
			likely = append(likely, at)
		} else if ids != nil {
			unlikely = append(unlikely, at)
		}
	}
	candidates := slices.Concat(likely, unlikely)
	if len(candidates) == 0 {
		return nil, nil
	}
	return l.withIDColumn(candidates[0])
}

// possibleIDs returns the distinct single words in a column that has no known meaning. It returns nil unless those are
// three quarters of its values, which leaves room for a footer or a repeated student.
func (l *List) possibleIDs(at int) (ids []string) {
	if l.isKnownColumn(at) || l.Header.Text(at) == "" {
		return nil
	}
	values, seen := 0, map[string]bool{}
	for _, row := range l.Rows {
		id := table.ID(row.Text(at))
		if id == "" || id == l.Header.Text(at) {
			continue
		}
		values++
		if !seen[normalizeKey(id)] && idPattern().MatchString(id) {
			ids = append(ids, id)
		}
		seen[normalizeKey(id)] = true
	}
	if 4*len(ids) < 3*values {
		return nil
	}
	return ids
}

// WithIDColumnOf returns the list with a further column of ids, if one with an unknown heading has the ids of more
// submissions than any known one, and of at least half of the class. Otherwise it returns l. A platform's own sheet
// has no such column, and its grades may equal some ids by chance.
func (l *List) WithIDColumnOf(class []Author) *List {
	if l.IsWorksheet() || l.IsCanvas() {
		return l
	}
	best, bestCount := l, 0
	for _, count := range l.Matcher(class).idCounts {
		bestCount = max(bestCount, count)
	}
	for at := range l.Header.Cells {
		if l.possibleIDs(at) == nil {
			continue
		}
		extended, problem := l.withIDColumn(at)
		if problem != nil {
			continue
		}
		if count := extended.Matcher(class).idCounts[at]; count > bestCount && 2*count >= len(class) {
			best, bestCount = extended, count
		}
	}
	return best
}

// withIDColumn reads the rows again, with a further column of ids. That column comes last, so that the id of a student
// without a submission does not depend on the submissions of the others.
func (l *List) withIDColumn(at int) (*List, *inputfile.Error) {
	next := &List{Header: l.Header, Rows: l.Rows, Worksheet: l.Worksheet, columns: l.columns, attempts: l.attempts}
	next.columns.keys = append(slices.Clone(l.columns.keys), keyColumn{index: at, kind: idKey})
	for i := range next.columns.keys {
		next.columns.keys[i].rows = map[string]int{}
	}
	if problem := next.addRows(); problem != nil {
		return nil, problem
	}
	return next, nil
}

// addRows finds the students in the rows, once the columns are known.
func (l *List) addRows() *inputfile.Error {
	if l.attempts == nil { // A second reading has only the newest rows.
		l.attempts = l.readAttempts()
	}
	l.Rows = l.withoutEarlierAttempts(l.rowsWithoutSums())
	l.HasOwnLateColumn = l.columns.isLateOwn
	l.UnreadLateColumns = l.unreadLateColumns()
	for _, row := range l.Rows {
		if problem := l.add(row); problem != nil {
			return problem
		}
	}
	l.findParticipants()
	l.readDueDates()
	return nil
}

func (c columns) hasNames() bool { return max(c.name, c.firstName, c.lastName) >= 0 }

// isKnownColumn reports whether isrgrade reads a column for anything but grades.
func (l *List) isKnownColumn(at int) bool {
	c := l.columns
	return l.IsIDColumn(at) || slices.Contains(c.groups, at) ||
		slices.Contains([]int{c.name, c.firstName, c.lastName, c.late, l.roleColumn()}, at)
}

// Headings holds the headings of a list, by what is read from their columns.
type Headings struct {
	IDs, Names, Others []string
	FoundByValues      int // how many of IDs are not known headings
}

// Headings says which columns of the list are read.
func (l *List) Headings() (h Headings) {
	c := l.columns
	for at, text := range l.Header.Texts() {
		switch {
		case l.IsIDColumn(at):
			h.IDs = append(h.IDs, text)
		case slices.Contains([]int{c.name, c.firstName, c.lastName}, at):
			h.Names = append(h.Names, text)
		case !l.isKnownColumn(at) && text != "":
			h.Others = append(h.Others, text)
		}
	}
	h.FoundByValues = len(c.keysTitled(""))
	return h
}

// LinesWithoutID returns the lines of the rows that name a student, but are skipped because they have no id.
func (l *List) LinesWithoutID() (lines []int) {
	c := l.columns
	for _, row := range l.Rows {
		name := row.Text(c.name) + row.Text(c.firstName) + row.Text(c.lastName)
		// Canvas has "Points Possible", in the user's language, in the column of the names.
		if name != "" && !l.HasID(row) && !l.IsCanvas() && !l.isStaff(row) && !isTitleOfMaximum(name) {
			lines = append(lines, row.Line)
		}
	}
	return lines
}
