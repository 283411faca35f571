package gradebook

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/gradesheet"
	"isrgrade/grader/internal/table"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

var (
	// canvasHeader matches the header of an assignment's column in Canvas, such as "Homework 1 (4711)".
	canvasHeader = regexp.MustCompile(`^(.+) \(\d+\)$`)
	// blackboardHeader matches one in Blackboard, such as "Homework 1 [Total Pts: 10 Score] |4711".
	blackboardHeader = regexp.MustCompile(`^(.+?) ?(?:\[[^\[\]]*\] ?)?\|\d+$`)
	// brightspaceHeader matches one in Brightspace, such as "Homework 1 Points Grade <Numeric MaxPoints:10>".
	brightspaceHeader = regexp.MustCompile(`(?i)^(.+?) Points Grade(?: <.*>)?$`)
	// headerID matches the id that Canvas and Blackboard append to a column's header. The id stays the same when the
	// assignment is renamed.
	headerID = regexp.MustCompile(` \(\d+\)$|\|\d+$`)
	// headerMaximum matches the maximum points that Blackboard and Brightspace put into a column's
	// header.
	headerMaximum = regexp.MustCompile(`(?i)(?:\[Total Pts: (?:up to )?|<Numeric MaxPoints: ?)(\d+(?:[.,]\d+)?)`)
)

// takesPoints reports whether a column is meant for points.
func (s *Sheet) takesPoints(at int) bool {
	header := s.list.Header.Text(at)
	return assignmentName(header) != header || headerMaximum.MatchString(header) ||
		gradesheet.NormalizeTitle(header) == "grade" || at == s.list.Worksheet.GradeColumn
}

// idOf returns the name under which an output folder remembers the grades of a column: the platform's id if the
// header has one, and otherwise its title. Moodle's worksheet has only one such column, whose title is translated.
func (c *column) idOf(at int) string {
	header := c.list.Header.Text(at)
	if id := headerID.FindString(header); id != "" || c.platform == moodle {
		return strings.Trim(id, " (|)")
	}
	return gradesheet.NormalizeTitle(assignmentName(header))
}

// assignmentName returns a header without what the platform has appended to the name of the assignment.
func assignmentName(header string) string {
	for _, pattern := range []*regexp.Regexp{canvasHeader, blackboardHeader, brightspaceHeader} {
		if found := pattern.FindStringSubmatch(header); found != nil {
			return found[1]
		}
	}
	return header
}

// findColumn returns the index of the column to fill: the one with the given name or, if name is "", the only
// one that is meant for points.
func (s *Sheet) findColumn(name string) (int, error) {
	name = strings.TrimSpace(name)
	headers, line := s.list.Header.Texts(), s.list.Header.Line
	var matching, candidates []string
	for at, header := range headers {
		if s.list.IsIDColumn(at) {
			continue
		}
		candidates = append(candidates, header)
		if s.takesPoints(at) {
			matching = append(matching, header)
		}
	}
	if name != "" {
		matching = bestMatches(candidates, name)
	}
	switch {
	case len(matching) == 1:
		return slices.Index(headers, matching[0]), nil
	case len(matching) > 1 && name != "" && matching[0] != matching[1]:
		return 0, s.errorAt(line, fmt.Sprintf("%d columns are called %q", len(matching), name), "name one of "+textfmt.QuoteAll(matching))
	case len(matching) > 1 && name != "":
		return 0, s.errorAt(line, fmt.Sprintf("%d columns are called %q", len(matching), name), "give a sheet with only one such column")
	case len(matching) > 1:
		return 0, s.errorAt(line, "several columns could hold the points: "+textfmt.QuoteAll(matching), "name one with --column")
	case name != "":
		return 0, s.errorAt(line, fmt.Sprintf("no column for points is called %q", name), "there are "+textfmt.QuoteAll(candidates))
	default:
		return 0, s.errorAt(line, "no column is recognizably for points", "name one with --column; there are "+textfmt.QuoteAll(candidates))
	}
}

// bestMatches returns the headers that fit a name best: exactly, in another letter case, or without what the
// platform appends.
func bestMatches(headers []string, name string) []string {
	for _, differs := range []func(string) bool{
		func(header string) bool { return header != name },
		func(header string) bool { return gradesheet.NormalizeTitle(header) != gradesheet.NormalizeTitle(name) },
		func(header string) bool { return assignmentName(header) != name },
		func(header string) bool {
			return gradesheet.NormalizeTitle(assignmentName(header)) != gradesheet.NormalizeTitle(name)
		},
	} {
		if fit := slices.DeleteFunc(slices.Clone(headers), differs); len(fit) > 0 {
			return fit
		}
	}
	return nil
}

// checkLanguage refuses a Moodle worksheet whose columns are recognized neither by title nor by
// position, since its maximum, names and groups could not be checked.
func (s *Sheet) checkLanguage(results []assessment.Assessment) error {
	word := s.list.ParticipantPrefix() // "Participant" in the id "Participant 501", or its translation
	// r.Program is the submission's file name in the platform's download. Moodle's names contain "_assignsubmission_".
	fromMoodle := slices.ContainsFunc(results, func(r assessment.Assessment) bool { return strings.Contains(r.Program, "_assignsubmission_") })
	if !fromMoodle || word == "" || strings.EqualFold(word, "Participant") || s.list.Worksheet.GradeColumn >= 0 {
		return nil
	}
	return s.errorAt(s.list.Header.Line, fmt.Sprintf("the worksheet is in a language that isrgrade does not read (%q)", word),
		"set Moodle's language to English and download it again")
}

// maximum is a column's maximum points and its decimal separator.
type maximum struct {
	points       result.Points // 0 if the sheet has none
	decimalComma bool          // the decimal separator is a comma
	text         string        // the maximum as the sheet writes it, or ""
}

// findMaximum finds the maximum points of the column with the given index. Depending on the platform, they
// are in the column's header, in a separate column (Moodle), or in the row "Points Possible" (Canvas).
// That row is recognized by having no student id. Canvas's row "Manual Posting" has no id either, so a
// cell that is not a number does not end the search.
func (s *Sheet) findMaximum(at int) (maximum, error) {
	if found := headerMaximum.FindStringSubmatch(s.list.Header.Text(at)); found != nil {
		points, _ := parsePoints(found[1])
		return maximum{points, s.hasCommas(at), found[1]}, nil
	}
	maximumColumn := s.list.Worksheet.MaximumColumn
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
			return maximum{points, strings.Contains(text, ",") || s.hasCommas(at), text}, nil
		}
		if err == nil {
			err = s.errorAt(row.Line, fmt.Sprintf("the maximum points are not a number: %q", text), "name a column that takes points; a scale or a total does not")
		}
	}
	return maximum{decimalComma: s.hasCommas(at)}, err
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
		return s.errorAt(row.Line, fmt.Sprintf("the sheet gives at most 0 points and the results at most %s", want), remedy)
	}
	return nil
}

// hasCommas reports whether any points in a column are written with a decimal comma. Looking at the
// maximum is not enough, since spreadsheets write a whole number without decimals.
func (s *Sheet) hasCommas(at int) bool {
	return slices.ContainsFunc(s.list.Rows, func(row table.Row) bool {
		_, isNumber := parsePoints(row.Text(at))
		return isNumber && strings.Contains(row.Text(at), ",")
	})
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
