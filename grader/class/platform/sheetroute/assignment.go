package sheetroute

import (
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// This file reads one column of a sheet into the types that any platform gives.

// A column is the column of a sheet that takes the points.
type column struct {
	*Sheet
	at       int    // the index
	id       string // see [column.idOf]
	platform platform
	max      maximum
	step     result.Points // the unit to which Moodle rounds grades; 0 for other sheets
	// isUniform is set if each grade has as many decimals as the maximum.
	isUniform       bool
	hasDecimalComma bool
}

func (s *Sheet) newColumn(at int, sheetMax maximum) *column {
	c := &column{Sheet: s, at: at, platform: s.platformOf(at), max: sheetMax}
	c.id = c.idOf(at)
	c.hasDecimalComma = s.usesDecimalComma(at, sheetMax)
	var decimals int
	decimals, c.isUniform = s.decimals(at, sheetMax)
	if c.platform == moodle {
		c.step = []result.Points{100, 10, 1}[min(decimals, 2)] // Points counts hundredths.
	}
	return c
}

func (c *column) origin() Origin {
	return Origin{
		Source: c.file, Column: c.list.Header.Text(c.at),
		IsDownload: c.isDownloaded(c.at), IsMoodle: c.platform == moodle, IsPlain: c.isOwnList(), IsRoster: c.isRoster,
		// A download from Brightspace has no sign that is known to tell it from a filled file.
		HasExportedNumbers: c.isUniform || c.platform == brightspace,
		AllowsOnlyChanges:  c.allowsPartial(),
	}
}

func (c *column) isOwnList() bool { return c.isRoster || c.isPlain() && !c.isDownloaded(c.at) }

// isWorksheetGrade reports whether the column is the one that Moodle's import reads. That import skips some grades in
// silence; see process_import_grades in mod/assign/feedback/offline/locallib.php.
func (c *column) isWorksheetGrade() bool { return c.at == c.list.Worksheet.GradeColumn }

// readAssignment returns what the column says. It refuses a worksheet that is older than one in known.
func (c *column) readAssignment(class gradeplan.ClassWork, known uploaded.Rows) (gradeplan.Assignment, error) {
	directory := c.newDirectory(class, known)
	refs, err := c.readRefs(directory.submissions, known)
	if err != nil {
		return gradeplan.Assignment{}, err
	}
	worksheet := c.list.Worksheet // A column's index is -1 if it is absent.
	a := gradeplan.Assignment{Max: c.max.points, Directory: directory}
	a.Features = gradeplan.Features{
		ShowsWork:    c.list.IsWorksheet(),
		HidesPenalty: c.platform == moodle,
		HasScale:     c.isWorksheetGrade() && worksheet.ScaleColumn >= 0,
		EnforcesMax:  c.isWorksheetGrade() && worksheet.MaximumColumn >= 0 && c.max.points > 0,
		IsOwnList:    c.isOwnList(),
		IsRoster:     c.isRoster,
		HasNoDates:   c.platform != moodle,
	}
	sections := slices.IndexFunc(c.list.Header.Texts(), func(title string) bool {
		return strings.EqualFold(title, "section") || strings.EqualFold(title, "sections")
	})
	for at, student := range c.list.Students {
		a.Students = append(a.Students, gradeplan.Recipient{
			Ref: refs[at], ShownID: student.DisplayID, Status: c.statusOf(student, class), Version: student.Modified,
			Grade:    c.grade(student.Row.Text(c.at)),
			IsLocked: student.Locked && c.isWorksheetGrade(), IsStaff: !c.list.MustHandIn(student),
			Section: student.Row.Text(sections), Sections: sectionsIn(student.Row.Text(sections)),
		})
	}
	return a, nil
}

func (c *column) statusOf(student gradesheet.StudentRow, class gradeplan.ClassWork) gradeplan.Status {
	status := student.Status
	status.NeedsGrade = needsGrading.MatchString(student.Row.Text(c.at))
	// Moodle's worksheet is about the newest work, and so is a cell of the instructor's that no batch has read. Other
	// sheets may be about any version.
	read, wasRead := class.Observed.Notices.Cells[student.Keys[0]]
	switch {
	case c.list.ParticipantPrefix() != "":
	case c.list.HasOwnLateColumn && !(wasRead && read.Text == student.LateCell):
		status.Late.Source = late.OwnRoster
	default:
		status.Late = late.Lateness{}
	}
	return status
}

// terms returns the words in which a plan for the column is described.
func (c *column) terms() planreport.Terms {
	t := planreport.Terms{
		Place: "the sheet", Cell: "cell", Platform: "Moodle", NoStudent: "no row of the sheet matches",
		Write: "fill this sheet, and upload it", WriteZero: "fill with --zero-missing",
		Download: uploaded.DownloadAgain, Number: c.formatPoints, HasStatus: c.list.Worksheet.HasStatus(),
	}
	for _, student := range c.list.Students {
		cell := student.Row.Text(c.at)
		if isBlank(cell) {
			cell = ""
		}
		t.Grades = append(t.Grades, cell)
		t.HasStatus = t.HasStatus || c.list.ParticipantPrefix() != "" && student.Status.Late.IsLate()
	}
	return t
}

// sectionsIn splits a student's sections, which Canvas joins as "A and B", or as "A, B, and C".
func sectionsIn(cell string) []string {
	if first, last, isList := strings.Cut(cell, ", and "); isList {
		return append(strings.Split(first, ", "), last)
	}
	return strings.Split(cell, " and ")
}
