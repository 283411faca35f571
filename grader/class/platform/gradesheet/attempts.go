package gradesheet

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/internal/table"
)

// This file reads Classroom 50's scores.csv, which has a row for each attempt of each student.

// An attemptRow is what a row says about a commit that was handed in.
type attemptRow struct {
	commit string // the start of its id
	late   late.Lateness
}

// userColumn returns the index of the column that the rows of a student's attempts share.
func (c columns) userColumn() int { return slices.Concat(c.keysTitled("username"), c.keys)[0].index }

// dateColumn returns the index of the column with the dates of the commits, or -1 if the list is no scores.csv.
func (l *List) dateColumn() int {
	if l.columns.tag < 0 {
		return -1
	}
	return slices.IndexFunc(l.Header.Texts(), func(text string) bool { return NormalizeTitle(text) == "datetime" })
}

// parseTag returns the time of the push and the commit in a tag such as submit/2027-01-04T10-00-05Z-1a2b3c4. It
// returns zero values for a tag that a student has named otherwise.
func parseTag(tag string) (pushed time.Time, commit string) {
	date, commit, _ := strings.Cut(tag, "Z-")
	pushed, err := time.Parse("submit/2006-01-02T15-04-05", date)
	if err != nil || len(commit) < len("1a2b3c4") {
		return time.Time{}, ""
	}
	return pushed, commit
}

// readAttempts returns the value of List.attempts. Classroom 50 marks work as late by the date of its commit, which the
// student chooses. But any late commit shows that the due date had passed by then, so a later push is not on time.
func (l *List) readAttempts() map[string][]attemptRow {
	c, date := l.columns, l.dateColumn()
	if c.tag < 0 {
		return nil
	}
	var pastDue time.Time // the earliest time that is known to be after the due date
	for _, row := range l.Rows {
		committed, _ := time.Parse(time.RFC3339, row.Text(date))
		pushed, _ := parseTag(row.Text(c.tag))
		at := cmp.Or(committed, pushed)
		if late.FromCell(row.Text(c.late)).IsLate() && !at.IsZero() && (pastDue.IsZero() || at.Before(pastDue)) {
			pastDue = at
		}
	}
	attempts := map[string][]attemptRow{}
	for _, row := range l.Rows {
		if row.Text(c.late) == "" { // There is no submission, or no due date.
			continue
		}
		lateness := late.FromCell(row.Text(c.late))
		pushed, commit := parseTag(row.Text(c.tag))
		if lateness.IsOnTime() && !pastDue.IsZero() && !pushed.Before(pastDue) {
			lateness = late.Lateness{SourceText: "on time, but pushed after work that is late"}
		}
		user := normalizeKey(row.Text(c.userColumn()))
		attempts[user] = append(attempts[user], attemptRow{commit, lateness})
	}
	return attempts
}

// latenessOfCommit returns what a student's attempts say about the commit with the given id.
func latenessOfCommit(attempts []attemptRow, id string) late.Lateness {
	var own, fromOthers late.Lateness
	for _, a := range attempts {
		switch {
		case a.commit == "" || !strings.HasPrefix(id, a.commit):
			fromOthers = cmp.Or(fromOthers, latenessOfOther(a.late))
		case own.Contradicts(a.late):
			return late.Lateness{SourceText: "both late and on time"}
		case !own.IsKnown: // A punctual push stays so if the commit is handed in again.
			own = a.late
		}
	}
	return cmp.Or(own, fromOthers)
}

// teamOf returns the indices of the students in the team that shares a clone. Its key in scores.csv is "group-1" or the
// like, which ends the name of the clone, or else the user name of its founder.
func (l *List) teamOf(s Author) []int {
	if l.attempts == nil || s.IsGroupMember || len(l.columns.groups) != 1 {
		return nil
	}
	return l.studentsWhere(func(student StudentRow) bool {
		team := student.Row.Text(l.columns.groups[0])
		endsName := strings.HasPrefix(team, "group-") && strings.HasSuffix(s.DownloadName, "-"+team)
		return endsName || team != "" && strings.EqualFold(team, s.ID)
	})
}

// withoutEarlierAttempts keeps each student's newest row. It goes by the time, because the file may have been sorted
// since. It keeps a row whose time it cannot read, and every row of another table.
func (l *List) withoutEarlierAttempts(rows []table.Row) []table.Row {
	user, date := l.columns.userColumn(), l.dateColumn()
	if date < 0 {
		return rows
	}
	type datedLine struct {
		time time.Time
		line int
	}
	newest, isDated := map[string]datedLine{}, map[int]bool{}
	for _, row := range rows {
		at, err := time.Parse(time.RFC3339, row.Text(date))
		isDated[row.Line] = err == nil
		if key := normalizeKey(row.Text(user)); at.After(newest[key].time) {
			newest[key] = datedLine{at, row.Line}
		}
	}
	return slices.DeleteFunc(slices.Clone(rows), func(row table.Row) bool {
		return isDated[row.Line] && row.Line != newest[normalizeKey(row.Text(user))].line
	})
}
