package sheetroute

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/record/assessment"
)

// A platform is the origin of a column for points.
type platform int

const (
	noPlatform platform = iota
	canvas
	moodle
	blackboard
	brightspace
	sakai
	gradescope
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
	case sakaiMaximum.MatchString(header) && s.hasTitle("student id"):
		return sakai
	case s.maxPointsColumn(column) >= 0 && s.hasTitle("sid"):
		return gradescope
	}
	return noPlatform
}

func (s *Sheet) hasTitle(title string) bool {
	return slices.ContainsFunc(s.list.Header.Texts(), func(text string) bool {
		return gradesheet.NormalizeTitle(text) == title
	})
}

// isDownloaded reports whether a platform has made a column for points. An instructor's own list may have the columns
// by which Canvas is recognized.
func (s *Sheet) isDownloaded(column int) bool {
	switch s.platformOf(column) {
	case noPlatform:
		return false
	case canvas:
		return canvasHeader.MatchString(s.list.Header.Text(column))
	case sakai, gradescope:
		return true
	}
	return s.takesPoints(column)
}

// IsDownload reports whether the sheet has a column for points from a known platform.
func (s *Sheet) IsDownload() bool {
	for at := range s.list.Header.Cells {
		if s.isDownloaded(at) {
			return true
		}
	}
	return false
}

// howToGetMaximum returns the advice for a column of this platform that states no maximum.
func (p platform) howToGetMaximum() string {
	switch p {
	case canvas:
		return `export the gradebook again, and keep its row "Points Possible"`
	case moodle:
		return `download the grading worksheet again, and keep its column "Maximum grade"`
	case blackboard:
		return `download the sheet again, in English, and keep the "[Total Pts: N]" in its heading`
	case gradescope:
		return `download the grades again, and keep the column "Max Points"`
	}
	return `export the grades again, and keep the "<Numeric MaxPoints:N>" at the end of its heading`
}

// isImported reports whether the platform's importer needs a column besides the one that is filled.
func (c *column) isImported(at int) bool {
	list := c.list
	title := gradesheet.NormalizeTitle(list.Header.Text(at))
	switch c.platform {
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
func (c *column) checkMaximum(results []assessment.Assessment, scales bool) error {
	scored := slices.IndexFunc(results, func(r assessment.Assessment) bool { return r.MaxScore > 0 })
	if scored < 0 {
		return nil
	}
	outOf, title := results[scored].MaxScore, c.list.Header.Text(c.at)
	refuse := func(what, want string) error {
		return c.errorAt(c.list.Header.Line, fmt.Sprintf("the column %q %s", title, what), want)
	}
	statesMaximum := slices.Contains([]platform{blackboard, brightspace, sakai, gradescope}, c.platform)
	switch {
	case strings.HasPrefix(title, "* ") && c.hasTitle("student id"):
		return refuse("has Sakai's comments", "name the column without the star")
	case showsPercentages.MatchString(title) && c.max.points != 100*100: // Points counts hundredths
		return refuse("shows percentages, so a number in it may not mean points",
			"set its primary display to Score in Blackboard, and download the sheet again")
	case c.max.points > 0:
	case statesMaximum && c.max.text != "":
		return refuse("gives at most 0 points",
			fmt.Sprintf("set its points to %s, and download the sheet again", outOf))
	case c.list.Worksheet.ScaleColumn >= 0: // The plan lists each score that a scale cannot take.
	case c.isDownloaded(c.at):
		return refuse("states no maximum, so the points cannot be checked against it", c.platform.howToGetMaximum())
	case scales:
		return refuse("states no maximum, so --scale cannot convert the points",
			fmt.Sprintf("give a download that has the maximum, or omit --scale if it is %s", outOf))
	}
	return nil
}
