package sheetroute

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/result"
)

// This file writes a plan into the sheet's text.

// An Upload is the filled sheet.
type Upload struct {
	Changes []Change
	Kept    []Change // the changes that are not made because of [gradeplan.Choices.Keep]
	// Text is nil if there is a [Doubt], if the sheet is stale, or if no row changes with Options.OnlyChanges.
	// IsPartial is set if that option has left something out.
	Text      []byte
	IsPartial bool
	// File is set by the caller to the name of the file to which it has written Text, if any.
	File string
	// Risks says what an upload of Text could do besides the Changes. Each phrase begins with a verb.
	Risks []string
	// HasCorrections is set if a score is to go into a row that Moodle already has a grade or feedback for. Moodle
	// skips such a row if it misreads the row's date, unless the teacher ticks a box.
	HasCorrections bool
}

// Change is a cell whose points change.
type Change struct {
	Line         int    // the line in the sheet, from 1
	Student      string // the student's id in the sheet
	Name         string // the student's name in the results, or else in the sheet
	Old, New     string
	HasOpenEntry bool // the student is on the list "Needs your attention"
}

// Replaces reports whether the cell had a grade, perhaps one entered by hand.
func (c Change) Replaces() bool { return !isBlank(gradeIn(strings.TrimSpace(c.Old))) }

// changes returns an upload without its text.
func (c *column) changes(plan gradeplan.Plan, verifies bool) (u Upload, err error) {
	for at, it := range plan.Items {
		student := c.list.Students[at]
		switch {
		case it.Write != nil && c.at >= len(student.Row.Cells):
			const remedy = "use the file as the platform exported it"
			return u, c.errorAt(student.Row.Line, "the row has no cell for the points", remedy)
		case it.Write != nil:
			u.Changes = append(u.Changes, c.change(student, it, *it.Write))
		case it.Kept != nil:
			u.Kept = append(u.Kept, c.change(student, it, *it.Kept))
		}
		isToUpload := it.Write != nil || verifies && (it.Difference.CanWrite || it.Difference.CanReplace)
		if c.platform == moodle && isToUpload && (student.HasGradeDate || !isBlank(student.Row.Text(c.at))) {
			u.HasCorrections = true
		}
	}
	return u, nil
}

func (c *column) change(student gradesheet.StudentRow, it gradeplan.Item, points result.Points) Change {
	change := Change{Line: student.Row.Line, Student: student.DisplayID, Name: student.Name}
	change.Old = student.Row.Cells[c.at].Text
	change.HasOpenEntry = planreport.HasOpenEntry(it)
	change.New = c.formatPoints(points)
	// A group's name lists the members at the time of grading, so the student's name in the sheet is better.
	if len(it.Results) > 0 && (len(it.Results[0].Members) == 0 || change.Name == "") {
		change.Name = cmp.Or(it.Results[0].Name, student.Name)
	}
	return change
}

// write completes the upload with its text.
func (c *column) write(u *Upload, plan gradeplan.Plan, onlyChanges bool) (err error) {
	text := c.wholeText(plan)
	if onlyChanges {
		whole := text
		text = c.partialText(plan)
		// Brightspace can export just the columns that remain, so only missing rows tell this file from a download.
		mayBeExport := c.platform == brightspace && len(u.Changes) == len(plan.Items)
		u.IsPartial = len(text) < len(whole) && !mayBeExport
	} else {
		u.Risks = c.uploadRisks(plan)
	}
	if text == nil {
		return nil
	}
	if u.Text, err = c.encoding.NewEncoder().Bytes(text); err != nil {
		return c.errorAt(0, err.Error(), useCSV)
	}
	return nil
}

// wholeText copies the sheet's text, and replaces the cells whose points change.
func (c *column) wholeText(plan gradeplan.Plan) []byte {
	text, copied := []byte{}, 0 // copied is the offset up to which the old text has been handled.
	for at, it := range plan.Items {
		if it.Write == nil {
			continue
		}
		old := c.list.Students[at].Row.Cells[c.at]
		text = append(text, c.text[copied:old.Start]...)
		text = append(text, c.pointsCell(*it.Write)...)
		copied = old.End
	}
	return append(text, c.text[copied:]...)
}

// uploadRisks returns the value of [Upload.Risks].
func (c *column) uploadRisks(plan gradeplan.Plan) (risks []string) {
	hasComments := false
	for at := range c.list.Header.Cells {
		hasText := func(student gradesheet.StudentRow) bool { return student.Row.Text(at) != "" }
		if c.list.IsWorksheet() && c.list.IsFeedbackColumn(at) && slices.ContainsFunc(c.list.Students, hasText) {
			hasComments = true
		}
	}
	if hasComments {
		risks = append(risks, "remove the paragraphs and links from feedback comments")
	}
	keepsPoints := func(it gradeplan.Item) bool { return it.Write == nil && it.Grade.Points != nil }
	if slices.ContainsFunc(plan.Items, keepsPoints) {
		risks = append(risks, "replace other students' grades by rounded or older ones")
	}
	if c.otherAssignments() != nil {
		risks = append(risks, "undo newer grades of other assignments")
	}
	return risks
}
