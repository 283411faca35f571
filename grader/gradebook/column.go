package gradebook

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/classlist"
	"isrgrade/grader/table"
)

var (
	// assignment matches the header of an assignment's column in Canvas, such as "Homework 1 (4711)".
	assignment = regexp.MustCompile(`^(.+) \(\d+\)$`)
	// headerMaximum matches the maximum points that Blackboard and Brightspace put into a column's
	// header.
	headerMaximum = regexp.MustCompile(`(?:\[Total Pts: (?:up to )?|<Numeric MaxPoints:)(\d+(?:[.,]\d+)?)`)
)

// takesPoints reports whether a column is meant for points.
func (s *Sheet) takesPoints(at int) bool {
	header := s.list.Header.Text(at)
	return assignment.MatchString(header) || headerMaximum.MatchString(header) || classlist.Title(header) == "grade" || at == s.list.Worksheet.Grade
}

func (s *Sheet) column(name string) (int, error) {
	name = strings.TrimSpace(name)
	headers, line := s.list.Header.Texts(), s.list.Header.Line
	var fit, can []string
	for at, header := range headers {
		if s.list.IsKey(at) {
			continue
		}
		if can = append(can, header); s.takesPoints(at) {
			fit = append(fit, header)
		}
	}
	if name != "" {
		fit = called(can, name)
	}
	switch {
	case len(fit) == 1:
		return slices.Index(headers, fit[0]), nil
	case len(fit) > 1 && name != "" && fit[0] != fit[1]:
		return 0, &Error{s.file, line, fmt.Sprintf("%d columns are called %q", len(fit), name), "name one of " + quoted(fit)}
	case len(fit) > 1 && name != "":
		return 0, &Error{s.file, line, fmt.Sprintf("%d columns are called %q", len(fit), name), "give a sheet with only one such column"}
	case len(fit) > 1:
		return 0, &Error{s.file, line, "several columns could hold the points: " + quoted(fit), "name one with --column"}
	case name != "":
		return 0, &Error{s.file, line, fmt.Sprintf("no column for points is called %q", name), "there are " + quoted(can)}
	default:
		return 0, &Error{s.file, line, "no column is recognizably for points", "name one with --column; there are " + quoted(can)}
	}
}

// called returns the headers that fit a name best: exactly, in another letter case, or without the number
// that Canvas appends.
func called(headers []string, name string) []string {
	withoutNumber := func(header string) string { return assignment.ReplaceAllString(header, "$1") }
	for _, differs := range []func(string) bool{
		func(header string) bool { return header != name },
		func(header string) bool { return classlist.Title(header) != classlist.Title(name) },
		func(header string) bool { return withoutNumber(header) != name },
		func(header string) bool { return classlist.Title(withoutNumber(header)) != classlist.Title(name) },
	} {
		if fit := slices.DeleteFunc(slices.Clone(headers), differs); len(fit) > 0 {
			return fit
		}
	}
	return nil
}

// checkLanguage refuses a Moodle worksheet whose columns are recognized neither by title nor by
// position, since its maximum, names and groups could not be checked.
func (s *Sheet) checkLanguage(results []grader.Result) error {
	word := s.list.Participant()
	fromMoodle := slices.ContainsFunc(results, func(one grader.Result) bool { return strings.Contains(one.Program, "_assignsubmission_") })
	if !fromMoodle || word == "" || strings.EqualFold(word, "Participant") || s.list.Worksheet.Grade >= 0 {
		return nil
	}
	return &Error{s.file, s.list.Header.Line, fmt.Sprintf("the worksheet is in a language that isrgrade does not read (%q)", word),
		"set Moodle's language to English and download it again"}
}

// maximum is a column's maximum points and its decimal separator.
type maximum struct {
	points grader.Points // 0 if the sheet has none
	comma  bool          // the decimal separator is a comma
}

// maximum finds the maximum points of the column with the given index. Depending on the platform, they
// are in the column's header, in a separate column (Moodle), or in the row "Points Possible" (Canvas).
// That row is recognized by having no student id. Canvas's row "Manual Posting" has no id either, so a
// cell that is not a number does not end the search.
func (s *Sheet) maximum(at int) (maximum, error) {
	if found := headerMaximum.FindStringSubmatch(s.list.Header.Text(at)); found != nil {
		points, _ := parsePoints(found[1])
		return maximum{points, s.hasCommas(at)}, nil
	}
	of := s.list.Worksheet.Maximum
	var wrong error
	for _, one := range s.list.Rows {
		text := one.Text(at)
		if of >= 0 {
			text = one.Text(of)
		}
		if text == "" || of < 0 && s.list.HasKey(one) {
			continue
		}
		if points, ok := parsePoints(text); ok {
			return maximum{points, strings.Contains(text, ",") || s.hasCommas(at)}, nil
		}
		if wrong == nil {
			wrong = &Error{s.file, one.Line, fmt.Sprintf("the maximum points are not a number: %q", text), "name a column that takes points; a scale or a total does not"}
		}
	}
	return maximum{comma: s.hasCommas(at)}, wrong
}

// hasCommas reports whether any points in a column are written with a decimal comma. Looking at the
// maximum is not enough, since spreadsheets write a whole number without decimals.
func (s *Sheet) hasCommas(at int) bool {
	return slices.ContainsFunc(s.list.Rows, func(one table.Row) bool {
		_, isNumber := parsePoints(one.Text(at))
		return isNumber && strings.Contains(one.Text(at), ",")
	})
}
