package sheetroute

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/internal/table"
	"isrgrade/grader/result"
)

// This file finds the maximum of a column, and how the sheet writes numbers.

// maximum is a column's maximum points.
type maximum struct {
	points result.Points // 0 if the sheet has none
	text   string        // the maximum as the sheet writes it, or ""
	// isInCell is set unless the text is a part of the header, which need not write numbers as the cells do.
	isInCell bool
}

// findMaximum finds the maximum points of the column with the given index. Depending on the platform, they are in the
// column's header, in a separate column (Moodle and Gradescope), or in the row "Points Possible" (Canvas). That row is
// recognized by having no student id. Canvas's row "Manual Posting" has no id either, so a cell that is not a number
// does not end the search.
func (s *Sheet) findMaximum(at int) (maximum, error) {
	for _, pattern := range []*regexp.Regexp{headerMaximum, sakaiMaximum} {
		if found := pattern.FindStringSubmatch(s.list.Header.Text(at)); found != nil {
			points, _ := parsePoints(found[1])
			return maximum{points: points, text: found[1]}, nil
		}
	}
	maximumColumn := s.list.Worksheet.MaximumColumn
	if own := s.maxPointsColumn(at); own >= 0 {
		maximumColumn = own
	}
	var err error
	for _, row := range s.list.Rows {
		text := row.Text(at)
		if maximumColumn >= 0 {
			text = row.Text(maximumColumn)
		}
		if text == "" || maximumColumn < 0 && s.list.HasID(row) {
			continue
		}
		if points, ok := parsePoints(text); ok {
			return maximum{points: points, text: text, isInCell: true}, nil
		}
		if err == nil {
			const remedy = "name a column that takes points; a scale or a total does not"
			err = s.errorAt(row.Line, fmt.Sprintf("the maximum points are not a number: %q", text), remedy)
		}
	}
	return maximum{}, err
}

// maxPointsColumn returns the index of the column that has the maximum of the given one, or -1. Gradescope calls it
// "Lab - Max Points" in the grades of a course, and "Max Points" in those of one assignment. That short title could
// belong to any column, so it must be the next one, unless the given column is Gradescope's "Total Score".
func (s *Sheet) maxPointsColumn(at int) int {
	var titles []string
	for _, text := range s.list.Header.Texts() {
		titles = append(titles, gradesheet.NormalizeTitle(text))
	}
	title := gradesheet.NormalizeTitle(s.list.Header.Text(at))
	if own := slices.Index(titles, title+" - max points"); own >= 0 {
		return own
	}
	if title == "total score" {
		return slices.Index(titles, "max points")
	}
	if at+1 < len(titles) && titles[at+1] == "max points" {
		return at + 1
	}
	return -1
}

// checkPointsPossible refuses a Canvas assignment whose maximum is 0, as that of a new one is, or empty. Canvas would count
// every point as extra credit, and no score can be scaled to such a maximum.
func (s *Sheet) checkPointsPossible(at int, results []assessment.Assessment) error {
	scored := slices.IndexFunc(results, func(r assessment.Assessment) bool { return r.MaxScore > 0 })
	// Unlike the row "Manual Posting", the row "Points Possible" has a title.
	index := slices.IndexFunc(s.list.Rows, func(row table.Row) bool { return !s.list.HasID(row) && row.Text(0) != "" })
	if !s.list.IsCanvas() || scored < 0 || index < 0 {
		return nil
	}
	row, title, want := s.list.Rows[index], s.list.Header.Text(at), results[scored].MaxScore
	remedy := fmt.Sprintf("set the assignment's points to %s in Canvas, and export the gradebook again", want)
	if row.Text(at) == "" && canvasHeader.MatchString(title) {
		return s.errorAt(row.Line, fmt.Sprintf(`%q has no maximum: its "Points Possible" is empty`, title), remedy)
	}
	if points, isNumber := parsePoints(row.Text(at)); isNumber && points == 0 {
		what := fmt.Sprintf("the sheet gives at most 0 points and the results at most %s", want)
		return s.errorAt(row.Line, what, remedy)
	}
	return nil
}

// decimalNumber matches a number with decimals. One with three may have a separator of thousands instead.
var decimalNumber = regexp.MustCompile(`^\d+([.,])(?:\d{1,2}|\d{4,})$`)

// usesDecimalComma reports whether points are to be written with a decimal comma. The column and its maximum tell best,
// since the platform reads them back. But a spreadsheet writes a whole number without decimals, and a new column is
// empty. The numbers in the other columns then decide.
func (s *Sheet) usesDecimalComma(at int, sheetMax maximum) bool {
	commas, periods := 0, 0
	for _, row := range s.list.Rows {
		if _, isNumber := parsePoints(row.Text(at)); isNumber && strings.Contains(row.Text(at), ",") {
			return true
		}
		for other, text := range row.Texts() {
			switch found := decimalNumber.FindStringSubmatch(text); {
			case found == nil || other == at || s.list.IsIDColumn(other):
			case found[1] == ",":
				commas++
			default:
				periods++
			}
		}
	}
	if sheetMax.isInCell && strings.Contains(sheetMax.text, ".") {
		return false
	}
	return strings.Contains(sheetMax.text, ",") || commas > periods
}

// decimals returns the largest number of decimals among a column's maximum and grades, and reports whether every grade has as
// many decimals as the maximum. Moodle writes the maximum with the assignment's precision, but the grades must be examined
// too, because a spreadsheet program that saves the sheet turns "100.00" into "100".
func (s *Sheet) decimals(at int, sheetMax maximum) (most int, isUniform bool) {
	if sheetMax.text == "" {
		return 2, false
	}
	most, isUniform = decimalsOf(sheetMax.text), true
	for _, student := range s.list.Students {
		cell := student.Row.Text(at)
		if _, isNumber := parsePoints(cell); isNumber {
			most, isUniform = max(most, decimalsOf(cell)), isUniform && decimalsOf(cell) == decimalsOf(sheetMax.text)
		}
	}
	return most, isUniform
}
