package gradesheet

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/internal/table"
)

// Worksheet holds the column indices of Moodle's grading worksheet. An index is -1 if the column is
// absent.
//
// The columns have the same order in every language (see mod/assign/gradingtable.php in Moodle):
// participant, name, further ids, status, three dates, group, marker, grade, maximum or scale, workflow
// state, "grade can be changed", the date of the submission, online text, the date of the grade, and feedback.
// Only participant, status, grade, maximum or scale, "grade can be changed" and the date of the grade are always present.
type Worksheet struct {
	GradeColumn, MaximumColumn, ScaleColumn, DateColumn      int
	statusColumn, editableColumn, dueColumn, gradeDateColumn int
	// foreignStatusColumn is the status column of a worksheet in an unknown language. Only lateness can be read
	// from it.
	foreignStatusColumn int
}

// HasStatus reports whether there is a status column, which marks uploads that were never submitted.
func (w Worksheet) HasStatus() bool { return w.statusColumn >= 0 }

// IsWorksheet reports whether the list is Moodle's grading worksheet, whether or not its status can be read. There are three
// signs of a worksheet: ids like "Participant 501", a column with the maximum, and a status column. Two are required, because
// another table may have one by chance, such as ids like "student7".
func (l *List) IsWorksheet() bool {
	hasParticipants, hasMaximum := l.participantPrefix != "", l.Worksheet.MaximumColumn >= 0
	return hasParticipants && hasMaximum || l.Worksheet.HasStatus() && (hasParticipants || hasMaximum)
}

// participantWord returns the text before the number in an id like "Participant 501", or "" for any other text.
func participantWord(text string) string {
	word := strings.TrimRight(text, "0123456789")
	// A shorter prefix, as in "s501", belongs to the id, and one without letters to a number, as in "100.0".
	if word == text || len(word) < len("Part") || !strings.ContainsFunc(word, unicode.IsLetter) {
		return ""
	}
	return word
}

// findWorksheetHeader returns the index of the row above the first one that starts with an id like
// "Participant 501", or 0 if there is none.
func findWorksheetHeader(rows []table.Row) int {
	// word is the text before the number in the ids. It is taken from the last row, which cannot be a title or the header.
	word := ""
	for _, row := range rows {
		if row.Text(0) != "" {
			word = participantWord(row.Text(0))
		}
	}
	return max(0, slices.IndexFunc(rows, func(row table.Row) bool { return participantWord(row.Text(0)) == word })-1)
}

// findWorksheet sets l.Worksheet. It finds each column of Moodle's worksheet by its title or, if the title is in an unknown
// language, by its position.
func (l *List) findWorksheet() {
	find := func(known ...string) int {
		return slices.IndexFunc(l.Header.Texts(), func(text string) bool { return slices.Contains(known, NormalizeTitle(text)) })
	}
	w := Worksheet{
		GradeColumn:   find("grade"),
		MaximumColumn: find("maximum grade", "bestwertung", "note maximale", "calificación máxima", "voto massimo", "nota máxima", "maximumcijfer"),
		ScaleColumn:   -1, statusColumn: -1, foreignStatusColumn: -1, editableColumn: find("grade can be changed"),
		DateColumn: find("last modified (submission)"), gradeDateColumn: find("last modified (grade)"), dueColumn: find("due date"),
	}
	// Look for translations of "Grade" only if the maximum's title is translated too. "Note" means a grade in French, but not
	// in an English sheet.
	if w.GradeColumn < 0 && w.MaximumColumn != find("maximum grade") {
		w.GradeColumn = find("bewertung", "note", "calificación", "valutazione", "nota", "cijfer")
	}
	if rows := l.participantRows(); len(rows) > 0 {
		if w.GradeColumn >= 0 && w.MaximumColumn < 0 {
			w.ScaleColumn = find("scale")
		}
		l.findByPosition(&w, rows)
	}
	if at := find("status"); at >= 0 && w.statusColumn < 0 && (find("identifier") >= 0 || anyCell(l.participantRows(), at, isKnownStatus)) {
		w.statusColumn = at
	}
	l.Worksheet = w
}

// participantRows returns the students' rows if each starts with an id like "Participant 501", and
// otherwise nil.
func (l *List) participantRows() []table.Row {
	rows := slices.DeleteFunc(slices.Clone(l.rowsWithoutSums()), func(row table.Row) bool {
		return row.Text(0) == "" || row.Text(0) == l.Header.Text(0)
	})
	seen := map[string]string{} // the whole row, by its first cell
	for _, row := range rows {
		first, whole := row.Text(0), strings.Join(row.Texts(), "\n")
		word := participantWord(first)
		// Students share a cell such as "Section 1", and its word is the heading. Neither is true of a participant.
		isShared := cmp.Or(seen[first], whole) != whole || NormalizeTitle(word) == NormalizeTitle(l.Header.Text(0))
		if word == "" || word != participantWord(rows[0].Text(0)) || isShared && !l.IsIDColumn(0) {
			return nil
		}
		seen[first] = whole
	}
	return rows
}

// findByPosition fills in the columns of w that were not found by title. It looks for the column with the maximum grade or
// the grading scale, which can be recognized by its cells, and locates the other columns relative to that one.
func (l *List) findByPosition(w *Worksheet, rows []table.Row) {
	// The column of the maximum has the same number in every row. Search from the right, because the
	// group and grade columns, which come before it, may look like that too. It is the third column at the earliest.
	for at := len(l.Header.Cells) - 1; at >= 2 && w.MaximumColumn < 0 && w.ScaleColumn < 0; at-- {
		switch {
		case w.GradeColumn >= 0 && at != w.GradeColumn+1: // the maximum or scale must directly follow the grade
		case isMaximum(rows, at):
			w.MaximumColumn = at
		case isScale(rows, at):
			w.ScaleColumn = at
		}
	}
	limitColumn := max(w.MaximumColumn, w.ScaleColumn) // a worksheet has one of the two
	if limitColumn < 0 {
		return
	}
	translated := NormalizeTitle(l.Header.Text(w.GradeColumn)) != "grade"
	if w.GradeColumn < 0 {
		w.GradeColumn = limitColumn - 1
	}
	// "Grade can be changed" follows the maximum or scale, but the column of the workflow state may lie between them.
	for at := limitColumn + 1; at <= limitColumn+2 && w.editableColumn < 0; at++ {
		if anyCell(rows, at, isNo) { // some grade cannot be changed
			w.editableColumn = at
		}
	}
	for at := 1; at < w.GradeColumn && w.statusColumn < 0; at++ {
		if at != l.columns.name && !slices.Contains(l.columns.groups, at) && anyCell(rows, at, isKnownStatus) {
			w.statusColumn = at
		}
	}
	if translated {
		l.columns.findByPosition(*w, rows)
		w.findForeignStatus(rows)
	}
	l.findDates(w, rows, limitColumn)
}

// findDates finds the columns of dates that were not found by title. limitColumn is that of the maximum or the scale.
func (l *List) findDates(w *Worksheet, rows []table.Row, limitColumn int) {
	// The argument none is what Moodle writes into that column in place of a date.
	first := func(from, to int, none string) int {
		for at := from; at <= min(to, len(l.Header.Cells)-1); at++ {
			if at != w.gradeDateColumn && !anyCell(rows, at, func(text string) bool { return text != none && !datePattern().MatchString(text) }) {
				return at
			}
		}
		return -1
	}
	if w.DateColumn < 0 {
		w.DateColumn = first(limitColumn+2, limitColumn+3, "-")
	}
	if w.gradeDateColumn < 0 && w.DateColumn >= 0 {
		w.gradeDateColumn = first(w.DateColumn+1, len(l.Header.Cells), "-")
	}
	if w.dueColumn < 0 && w.statusColumn >= 0 && w.statusColumn+3 < w.GradeColumn {
		w.dueColumn = first(w.statusColumn+2, w.statusColumn+2, "")
	}
}

// findForeignStatus finds the status column in an unknown language: every cell starts with words, and
// some cell mentions lateness.
func (w *Worksheet) findForeignStatus(rows []table.Row) {
	if anyCell(rows, w.statusColumn, func(status string) bool { return stateOf(status) == submitted }) {
		return
	}
	for at := 1; at < w.GradeColumn && w.foreignStatusColumn < 0; at++ {
		isOther := func(text string) bool {
			state, _, _ := strings.Cut(text, statusSeparator)
			return state == "" || strings.ContainsAny(state, "0123456789")
		}
		saysLate := func(text string) bool { return latenessOf(text).IsLate() }
		if !anyCell(rows, at, isOther) && anyCell(rows, at, saysLate) {
			w.foreignStatusColumn = at
		}
	}
}

// findByPosition finds the columns of the id, the name and the group by their positions, for a Moodle worksheet whose titles
// are in an unknown language.
func (c *columns) findByPosition(w Worksheet, rows []table.Row) {
	if !slices.ContainsFunc(c.keys, func(key keyColumn) bool { return key.index == 0 }) {
		c.keys = slices.Insert(c.keys, 0, keyColumn{0, "identifier", idKey, map[string]int{}})
	}
	distinct := map[string]bool{}
	for _, row := range rows {
		distinct[row.Text(1)] = true
	}
	// The second column normally holds the names. With blind marking it holds the status instead, which
	// can be recognized by having few distinct values.
	if c.name < 0 && w.GradeColumn > 1 && w.statusColumn != 1 && 2*len(distinct) > len(rows) && !strings.Contains(rows[0].Text(1), "@") {
		c.name = 1
	}
	if c.groups == nil { // any column between the status and the grade may hold the group
		for at := max(w.statusColumn, c.name, 0) + 1; at < w.GradeColumn; at++ {
			c.groups = append(c.groups, at)
		}
	}
}

func anyCell(rows []table.Row, at int, fits func(string) bool) bool {
	return slices.ContainsFunc(rows, func(row table.Row) bool { return fits(row.Text(at)) })
}

// isMaximum reports whether a column looks like that of the maximum grade: it has the same number in every row, and the
// column before it could hold grades.
func isMaximum(rows []table.Row, at int) bool {
	_, isNumber := ParseNumber(rows[0].Text(at))
	return isNumber && isConstant(rows, at) && !anyCell(rows, at-1, func(grade string) bool {
		_, isNumber := ParseNumber(grade)
		return !isNumber && grade != "" && grade != "-"
	})
}

// isScale reports whether a column holds a grading scale: every cell lists the same choices, one per
// line, and the column before it contains only grades from those choices.
func isScale(rows []table.Row, at int) bool {
	scale := rows[0].Text(at)
	return strings.Contains(scale, "\n") && isConstant(rows, at) && !anyCell(rows, at-1, func(grade string) bool {
		return grade != "-" && !strings.Contains(scale, grade)
	})
}

func isConstant(rows []table.Row, at int) bool {
	return !anyCell(rows, at, func(text string) bool { return text != rows[0].Text(at) })
}

// ParseNumber parses points with a decimal point or comma.
func ParseNumber(text string) (float64, bool) {
	value, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	if err != nil || !(value >= 0 && value <= 1e9) { // also rejects NaN
		return 0, false
	}
	return value, true
}

// fillStudent fills in the fields of a student that come from the worksheet's columns.
func (w Worksheet) fillStudent(student *StudentRow) {
	status := &student.Status
	status.Text = student.Row.Text(w.statusColumn)
	state := stateOf(status.Text)
	status.Work = state.work()
	status.IsReopened = state == reopened
	status.HidesEarlierAttempt = status.IsReopened
	student.Modified = student.Row.Text(w.DateColumn)
	student.FollowUp = isFollowUp(status.Text)
	student.Locked = isNo(student.Row.Text(w.editableColumn))
	student.GradeDate = student.Row.Text(w.gradeDateColumn)
	student.HasGradeDate = datePattern().MatchString(student.GradeDate)
	// Moodle calls a reopened attempt late if it was reopened after the due date.
	if status.IsHandedIn() && !status.IsReopened && !status.Late.IsLate() {
		status.Late = latenessOf(status.Text)
	}
	if w.foreignStatusColumn >= 0 && !status.IsReopened && !status.Late.IsLate() {
		status.Late = latenessOf(student.Row.Text(w.foreignStatusColumn))
	}
	status.Text = cmp.Or(status.Text, student.Row.Text(w.foreignStatusColumn))
	status.Due.HasExtension = extensionPattern().MatchString(status.Text)
}

var (
	// durationPattern matches a number with a unit. deadlinePattern matches a year or the colon in a time
	// of day.
	durationPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\d(\pZ\pL|[^\x00-\x7f])`) })
	deadlinePattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\d{4}|[:：]`) })
	// datePattern matches a short text that has a time of day, or a day and a year.
	datePattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^.{0,50}(\pN[:：]\pN\pN|\pN\PN+\pN{4}|\pN{4}\PN+\pN).{0,30}$`)
	})
	// extensionPattern matches a status that mentions an extension of the deadline. It recognizes one in any language by the
	// year, because no other status contains a date.
	extensionPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\d{4}|(?i:extension)`) })
)

// latenessOf reads "3 days 2 hours late" in "Submitted for grading - 3 days 2 hours late - Graded". Work without such
// a part is on time. In every language, that part comes second and has a number with a unit
// (see col_status in mod/assign/gradingtable.php). The only other parts with numbers describe an extension
// or overdue work, and have a year or a colon.
func latenessOf(status string) late.Lateness {
	parts := strings.Split(status+" ", statusSeparator)
	if len(parts) < 2 || !durationPattern().MatchString(parts[1]) || deadlinePattern().MatchString(parts[1]) {
		return late.By(0)
	}
	return late.FromWorksheet(strings.TrimSpace(parts[1]))
}

// isNo reports whether text is the word "no" in one of Moodle's languages.
func isNo(text string) bool {
	return slices.Contains([]string{
		"no", "nein", "non", "não", "nee", "nej", "nei", "ei", "nie", "ne", "nem", "nu", "ez", "hayır", "không", "tidak",
		"нет", "ні", "не", "όχι", "いいえ", "否", "아니오", "아니요", "لا", "לא",
	}, NormalizeTitle(text))
}
