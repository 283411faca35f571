package gradebook

import (
	"strings"

	"isrgrade/grader/table"
)

func isBlank(cell string) bool { return cell == "" || cell == "-" }

func (f *filler) hasGrade(row table.Row) bool {
	_, isNumber := parsePoints(row.Text(f.column))
	return isNumber
}

// hasPoints reports whether a row already has the given points. It compares numbers, so "7.5" equals
// "7,50".
func (f *filler) hasPoints(row table.Row, points string) bool {
	before, isNumber := parsePoints(row.Text(f.column))
	after, _ := parsePoints(points)
	return isNumber && before == after
}

// csvCell returns points as a CSV cell. It quotes a number with a decimal comma, because the comma may
// also be the cell separator.
func csvCell(points string) string {
	if strings.Contains(points, ",") {
		return `"` + points + `"`
	}
	return points
}
