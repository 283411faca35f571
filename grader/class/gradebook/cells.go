package gradebook

import (
	"regexp"
	"strings"

	"isrgrade/grader/class/gradesheet"
	"isrgrade/grader/class/uploaded"
	"isrgrade/grader/internal/table"
	"isrgrade/grader/result"
)

// needsGrading matches what Canvas and Blackboard put into the cell of a submission without a grade. If an earlier
// attempt has a grade, Blackboard adds it in parentheses, also while the student is still working on the next one.
var needsGrading = regexp.MustCompile(
	`^Needs (?:Grading|Marking)$|^(?:Needs (?:Grading|Marking)|In Progress) ?\((.+)\)$`)

// gradeIn returns the text of a cell without the platform's mark for an ungraded attempt.
func gradeIn(cell string) string { return needsGrading.ReplaceAllString(cell, "$1") }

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
	cell = gradeIn(cell)
	if points, isNumber := parsePoints(cell); isNumber {
		grade.Points = &points
	} else if !isBlank(cell) {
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

// pointsCell returns points as a CSV cell. Blackboard's documentation asks for quotes, which its downloads have too.
func (f *filler) pointsCell(points string) string {
	if f.platform == blackboard && f.sheet.text[f.sheet.list.Header.Cells[f.column].Start] == '"' {
		return quoted(points)
	}
	return csvCell(points)
}

// csvCell quotes a text that has a quote, a line break or any of the possible separators, such as a decimal comma.
func csvCell(text string) string {
	if strings.ContainsAny(text, ",;\t|\"\r\n") {
		return quoted(text)
	}
	return text
}

func quoted(text string) string { return `"` + strings.ReplaceAll(text, `"`, `""`) + `"` }
