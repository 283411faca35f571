package sheetroute

import (
	"regexp"
	"strings"

	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/record/uploaded"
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

func (c *column) grade(cell string) uploaded.Grade {
	grade := uploaded.Grade{Max: c.max.points, Step: c.step}
	cell = gradeIn(cell)
	if points, isNumber := parsePoints(cell); isNumber {
		grade.Points = &points
	} else if !isBlank(cell) {
		grade.Text = cell
	}
	return grade
}

func (c *column) formatPoints(score result.Points) string { return c.withSeparator(score.String()) }

// withSeparator returns a number with the sheet's decimal separator.
func (c *column) withSeparator(number string) string {
	if c.hasDecimalComma {
		return strings.Replace(number, ".", ",", 1)
	}
	return number
}

// moodleZero is written in place of 0 into Moodle's worksheet, because the import of Moodle 5.3 skips every grade that
// is false in PHP. Moodle keeps five decimals, so it stores a true zero. A number that it would keep does not do:
// a late penalty is stored as a percentage of the grade, which then overflows and stops the import.
const moodleZero = "0.000001"

// pointsCell returns points as a CSV cell. Blackboard's documentation asks for quotes, which its downloads have too.
func (c *column) pointsCell(score result.Points) string {
	points := c.formatPoints(score)
	if score == 0 && c.isWorksheetGrade() && c.list.IsWorksheet() {
		points = c.withSeparator(moodleZero)
	}
	if c.platform == blackboard && c.text[c.list.Header.Cells[c.at].Start] == '"' {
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
