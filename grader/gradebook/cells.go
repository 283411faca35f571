package gradebook

import (
	"strings"

	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/internal/gradesheet"
	"isrgrade/grader/result"
	"isrgrade/grader/table"
)

// needsGrading is what Canvas puts into the cell of a submission without a grade.
const needsGrading = "Needs Grading"

func isBlank(cell string) bool { return cell == "" || cell == "-" }

// parsePoints parses a number with a decimal point or comma.
func parsePoints(text string) (result.Points, bool) {
	value, ok := gradesheet.ParseNumber(text)
	return result.Points(value*100 + 0.5), ok // Points counts hundredths
}

// decimalsOf returns the number of digits after the decimal point or comma.
func decimalsOf(number string) int {
	_, fraction, _ := strings.Cut(strings.Replace(number, ",", ".", 1), ".")
	return len(fraction)
}

func (f *filler) grade(cell string) uploaded.Grade {
	grade := uploaded.Grade{Max: f.sheetMax.points, Step: f.step}
	if points, isNumber := parsePoints(cell); isNumber {
		grade.Points = &points
	} else if !isBlank(cell) && cell != needsGrading {
		grade.Text = cell
	}
	return grade
}

func (f *filler) hasGrade(row table.Row) bool { return f.grade(row.Text(f.column)).Points != nil }

// hasPoints reports whether a row already has the given points. It compares numbers at the sheet's precision, so "7.5"
// equals "7,50".
func (f *filler) hasPoints(row table.Row, points string) bool {
	wanted, _ := parsePoints(points)
	return f.hasGrade(row) && f.grade(row.Text(f.column)).Agrees(wanted, f.sheetMax.points)
}

func (f *filler) formatPoints(score result.Points) string {
	if f.sheetMax.decimalComma {
		return strings.Replace(score.String(), ".", ",", 1)
	}
	return score.String()
}

// csvCell returns points as a CSV cell. It quotes a number with a decimal comma, because the comma may
// also be the cell separator.
func csvCell(points string) string {
	if strings.Contains(points, ",") {
		return `"` + points + `"`
	}
	return points
}
