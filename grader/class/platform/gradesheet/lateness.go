package gradesheet

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
)

// This file finds the column for lateness, and says which version of the work its cells are about.

// gradescopeTitle is the title for lateness in Gradescope's export of an assignment. In that of a course, the titles of
// each assignment begin with its name and " - ".
const gradescopeTitle = "lateness (h:m:s)"

var (
	// lateTitle matches a person's title for lateness, and captures its unit. It leaves out "late days", which often
	// are the days that a student may be late without a penalty.
	lateTitle = sync.OnceValue(func() *regexp.Regexp {
		const unit = `(days?|hours?|hrs|minutes|mins?|seconds|[dh])`
		return regexp.MustCompile(`^(?:` + unit + ` ?|is |submitted )?late(?:ness| by| submission)?` +
			`(?: in ` + unit + `| ?[(\[](?:in )?` + unit + `[)\]])? ?[?:]?$`)
	})
	// aboutLateness matches any title that seems to be about lateness.
	aboutLateness = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`\b(is|days|hours)?late(ness|days|hours)?\b|overdue|past due|\bon.?time\b|\bdelay|` +
			`tard[yio]|\bslip days|verspät|retard|retras|atraso|te laat`)
	})
)

// findLateness finds the column for lateness, and those that name the version. Of several columns, as for the
// assignments of a course, it takes none, unless one has the plain title.
func (c *columns) findLateness(titles []string) {
	find := func(title string) int { return slices.Index(titles, title) }
	c.submissionID = find("submission id")
	c.commit = find("commit")
	c.tag = find("submission tag")
	c.submissionTime = -1
	c.late = slices.IndexFunc(titles, func(title string) bool {
		return slices.Contains([]string{"late", "lateness", gradescopeTitle, "late submission"}, title)
	})
	others := slices.DeleteFunc(slices.Clone(titles), func(title string) bool {
		return !lateTitle().MatchString(title) && !strings.HasSuffix(title, " - "+gradescopeTitle)
	})
	if c.late < 0 && len(others) == 1 {
		c.late = find(others[0])
	}
	if c.late < 0 {
		return
	}
	assignment, isOfGradescope := strings.CutSuffix(titles[c.late], gradescopeTitle)
	if isOfGradescope {
		c.submissionTime = find(assignment + "submission time")
	}
	isOfClassroom50 := c.tag >= 0 || c.commit >= 0 && find("submitted at") >= 0
	isOfSakai := titles[c.late] == "late submission" && find("submission date") >= 0
	c.isLateOwn = !isOfGradescope && !isOfClassroom50 && !isOfSakai
}

// unreadLateColumns returns the value of [List.UnreadLateColumns].
func (l *List) unreadLateColumns() (headings []string) {
	for _, heading := range l.Header.Texts() {
		title := NormalizeTitle(heading)
		if l.columns.late < 0 && (aboutLateness().MatchString(title) || lateTitle().MatchString(title)) {
			headings = append(headings, heading)
		}
	}
	return headings
}

// readLateness fills in what a student's row says about lateness.
func (l *List) readLateness(student *StudentRow) {
	c, row := l.columns, student.Row
	student.attempts = l.attempts[normalizeKey(row.Text(c.userColumn()))]
	student.SubmissionID = row.Text(c.submissionID)
	student.Commit = cmp.Or(row.Text(c.tag), row.Text(c.commit))
	student.submissionTime = row.Text(c.submissionTime)
	cell := row.Text(c.late)
	// Gradescope writes 00:00:00 for a student without a submission, and the other platforms write nothing.
	if !c.isLateOwn && cell == "" || c.submissionTime >= 0 && student.submissionTime+student.SubmissionID == "" {
		return
	}
	title := NormalizeTitle(l.Header.Text(c.late))
	unit := ""
	if match := lateTitle().FindStringSubmatch(title); match != nil {
		unit = strings.Join(match[1:], "")
	}
	if strings.HasSuffix(title, "?") && unit == "" {
		cell = cmp.Or(map[string]string{"0": "no", "1": "yes"}[cell], cell)
	}
	student.LateCell = late.PlainTime(cell, unit)
	student.Status.Late = late.FromCell(student.LateCell)
	if student.Commit != "" && c.tag < 0 {
		student.attempts = []attemptRow{{path.Base(student.Commit), student.Status.Late}}
	}
}

// latenessOfUpload returns what a row says about the lateness of a submission, which may be from Gradescope.
func (s StudentRow) latenessOfUpload(submission students.Student) late.Lateness {
	number, isOfGradescope := strings.CutPrefix(path.Base(submission.Program), "submission_")
	handedIn, err := time.Parse("2006-01-02 15:04:05 -0700", s.submissionTime)
	switch {
	case !isOfGradescope, s.SubmissionID == number, s.SubmissionID+s.submissionTime == "":
		return s.Status.Late
	case s.SubmissionID == "" && err != nil:
		return late.Lateness{SourceText: "submitted " + s.submissionTime}
	case s.SubmissionID == "" && handedIn.Unix() == submission.Version.Changed:
		return s.Status.Late
	}
	return latenessOfOther(s.Status.Late)
}

// latenessOfOther returns what follows for a version of some work from the lateness of another version.
func latenessOfOther(l late.Lateness) late.Lateness {
	if l.IsStated() && !l.IsOnTime() {
		return late.Lateness{SourceText: "another version may be late"}
	}
	return late.Lateness{}
}

// LatenessOf returns what the table in a platform's download says about the lateness of one of its submissions.
func (l *List) LatenessOf(submission students.Student) late.Lateness {
	if l.columns.late < 0 {
		return late.Lateness{SourceText: "the download's table has no known heading for lateness"}
	}
	match := l.Matcher(nil).Match(rosterQuery(submission, authors(submission)[0]))
	if len(match.Students) == 0 {
		return late.Lateness{SourceText: match.Note}
	}
	return latenessOfVersion(l.Students[match.Students[0]], submission) // The rows of a team's members are alike.
}
