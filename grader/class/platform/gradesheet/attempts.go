package gradesheet

import (
	"slices"
	"time"

	"isrgrade/grader/internal/table"
)

// withoutEarlierAttempts keeps each student's newest row of Classroom 50's scores.csv, which has a row for each
// attempt. It goes by the time, because the file may have been sorted since. It keeps a row whose time it cannot read,
// and every row of another table.
func (l *List) withoutEarlierAttempts(rows []table.Row) []table.Row {
	titles := l.Header.Texts()
	for i, title := range titles {
		titles[i] = NormalizeTitle(title)
	}
	user, date := slices.Index(titles, "username"), slices.Index(titles, "datetime")
	if user < 0 || date < 0 || !slices.Contains(titles, "submission tag") {
		return rows
	}
	type attempt struct {
		time time.Time
		line int
	}
	newest, isDated := map[string]attempt{}, map[int]bool{}
	for _, row := range rows {
		at, err := time.Parse(time.RFC3339, row.Text(date))
		isDated[row.Line] = err == nil
		if key := normalizeKey(row.Text(user)); at.After(newest[key].time) {
			newest[key] = attempt{at, row.Line}
		}
	}
	return slices.DeleteFunc(slices.Clone(rows), func(row table.Row) bool {
		return isDated[row.Line] && row.Line != newest[normalizeKey(row.Text(user))].line
	})
}
