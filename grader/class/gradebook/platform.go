package gradebook

import (
	"fmt"
	"regexp"
	"slices"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/gradesheet"
)

// A platform is the origin of a column for points.
type platform int

const (
	noPlatform platform = iota
	canvas
	moodle
	blackboard
	brightspace
)

func (s *Sheet) platformOf(column int) platform {
	switch header := s.list.Header.Text(column); {
	case s.isRoster:
		return noPlatform
	case blackboardHeader.MatchString(header):
		return blackboard
	case brightspaceHeader.MatchString(header):
		return brightspace
	case s.list.ParticipantPrefix() != "" || s.list.Worksheet.MaximumColumn >= 0:
		return moodle
	case s.list.IsCanvas():
		return canvas
	}
	return noPlatform
}

// isImported reports whether the platform's importer needs a column besides the one that is filled.
func (f *filler) isImported(at int) bool {
	list := f.sheet.list
	title := gradesheet.NormalizeTitle(list.Header.Text(at))
	switch f.platform {
	case canvas:
		return list.IsCanvasStudentColumn(at)
	case blackboard: // it finds a student by the user name; the names help to check the file
		return list.IsIDColumn(at) || title == "last name" || title == "first name"
	case brightspace: // its documentation says to leave out names and email addresses
		return slices.Contains(brightspaceIDs(), title) || title == "end-of-line indicator"
	}
	return !list.IsFeedbackColumn(at)
}

// brightspaceIDs returns the titles of the columns by which Brightspace's importer finds a student.
func brightspaceIDs() []string { return []string{"orgdefinedid", "org defined id", "username"} }

// showsPercentages matches the header of a column in Blackboard whose primary display is a percentage.
var showsPercentages = regexp.MustCompile(`(?i) Percentage\] ?\|\d+$`)

// checkMaximum makes sure that no score is converted to a maximum that the sheet does not state.
func (f *filler) checkMaximum(results []assessment.Assessment) error {
	scored := slices.IndexFunc(results, func(r assessment.Assessment) bool { return r.MaxScore > 0 })
	if scored < 0 {
		return nil
	}
	outOf, title := results[scored].MaxScore, f.filling.Column
	refuse := func(what, want string) error {
		return &Error{f.sheet.file, f.sheet.list.Header.Line, fmt.Sprintf("the column %q %s", title, what), want}
	}
	statesMaximum := f.platform == blackboard || f.platform == brightspace
	switch {
	case showsPercentages.MatchString(title) && f.sheetMax.points != 100*100: // Points counts hundredths
		return refuse("shows percentages, so a number in it may not mean points",
			"set its primary display to Score in Blackboard, and download the sheet again")
	case f.sheetMax.points > 0:
	case statesMaximum && f.sheetMax.text != "":
		return refuse("gives at most 0 points",
			fmt.Sprintf("set its points to %s, and download the sheet again", outOf))
	case f.Scale && f.sheet.list.Worksheet.ScaleColumn < 0: // whySkipped explains Moodle's scales
		return refuse("states no maximum, so --scale cannot convert the points",
			fmt.Sprintf("give a download that has the maximum, or omit --scale if it is %s", outOf))
	case statesMaximum:
		const text = "the column %q states no maximum, so the points are out of %s. If the assignment has another, " +
			"use the sheet as the platform exports it, with --scale"
		f.filling.Warnings = append(f.filling.Warnings, fmt.Sprintf(text, title, outOf))
	}
	return nil
}
