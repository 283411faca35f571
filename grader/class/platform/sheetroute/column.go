package sheetroute

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/record/assessment"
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
	// sakaiMaximum matches the end of a header in Sakai, such as "Homework 1 [10.0]".
	sakaiMaximum = regexp.MustCompile(` ?\[(\d+(?:[.,]\d+)?)\]$`)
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
		return 0, s.errorAt(line, fmt.Sprintf("%d columns are called %q", len(matching), name),
			"name one of "+textfmt.QuoteAll(matching))
	case len(matching) > 1 && name != "":
		return 0, s.errorAt(line, fmt.Sprintf("%d columns are called %q", len(matching), name),
			"give a sheet with only one such column")
	case len(matching) > 1:
		return 0, s.errorAt(line, "several columns could hold the points: "+textfmt.QuoteAll(matching),
			"name one with --column")
	case name != "":
		return 0, s.errorAt(line, fmt.Sprintf("no column for points is called %q", name),
			"there are "+textfmt.QuoteAll(candidates))
	default:
		return 0, s.errorAt(line, "no column is recognizably for points",
			"name one with --column; there are "+textfmt.QuoteAll(candidates))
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
			plain := sakaiMaximum.ReplaceAllString(assignmentName(header), "")
			return gradesheet.NormalizeTitle(plain) != gradesheet.NormalizeTitle(name)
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
	fromMoodle := slices.ContainsFunc(results, func(r assessment.Assessment) bool {
		return strings.Contains(r.Program, "_assignsubmission_")
	})
	if !fromMoodle || word == "" || strings.EqualFold(word, "Participant") || s.list.Worksheet.GradeColumn >= 0 {
		return nil
	}
	what := fmt.Sprintf("the worksheet is in a language that isrgrade does not read (%q)", word)
	return s.errorAt(s.list.Header.Line, what, "set Moodle's language to English and download it again")
}
