package gradebook

import (
	"bytes"
	"slices"
	"strings"

	"isrgrade/grader/class/gradesheet"
	"isrgrade/grader/internal/table"
)

// A platform imports every cell of an uploaded sheet, although its own export has rounded the grades and removed the markup
// from comments. This file writes a sheet that has only what is to change.

// allowsPartial reports whether the platform is known to import a sheet that lacks rows and columns.
func (f *filler) allowsPartial() bool {
	switch f.platform {
	case moodle:
		return f.column == f.sheet.list.Worksheet.GradeColumn
	case brightspace:
		return slices.ContainsFunc(f.sheet.list.Header.Texts(), func(title string) bool {
			return slices.Contains(brightspaceIDs(), gradesheet.NormalizeTitle(title))
		})
	}
	return f.platform != noPlatform
}

// partialText returns a sheet with only the rows that were written, or nil if there are none.
func (f *filler) partialText(rows []*row) []byte {
	if len(f.filling.Changes) == 0 {
		return nil
	}
	list := f.sheet.list
	lines := []string{f.partialLine(list.Header, "")}
	for _, other := range list.Rows {
		hasMaximum := f.sheetMax.text != "" && other.Text(f.column) == f.sheetMax.text
		if f.platform == canvas && !list.HasID(other) && hasMaximum {
			lines = append(lines, f.partialLine(other, "")) // "Points Possible"
			break
		}
	}
	for _, r := range rows {
		if r.written != "" {
			lines = append(lines, f.partialLine(r.Row, f.pointsCell(r.written)))
		}
	}
	if bytes.HasPrefix(f.sheet.text, []byte(byteOrderMark)) {
		lines[0] = byteOrderMark + lines[0]
	}
	newline := "\n"
	if bytes.HasPrefix(f.sheet.text[list.Header.Cells[len(list.Header.Cells)-1].End:], []byte("\r\n")) {
		newline = "\r\n"
	}
	return []byte(strings.Join(lines, newline) + newline)
}

// partialLine returns the cells of a row that the platform's importer needs, quoted as in the download. Unless points is "", it
// replaces the grade.
func (f *filler) partialLine(row table.Row, points string) string {
	list := f.sheet.list
	var cells []string
	for at := range list.Header.Cells {
		switch {
		case at == f.column && points != "":
			cells = append(cells, points)
		case at != f.column && !f.isImported(at):
		case at < len(row.Cells):
			cells = append(cells, string(f.sheet.text[row.Cells[at].Start:row.Cells[at].End]))
		default:
			cells = append(cells, "")
		}
	}
	return strings.Join(cells, f.sheet.list.Separator)
}

// uploadRisks returns the value of [Filling.Risks].
func (f *filler) uploadRisks(rows []*row) (risks []string) {
	list := f.sheet.list
	hasComments, hasOtherAssignments := false, false
	for at := range list.Header.Cells {
		if list.IsWorksheet() && list.IsFeedbackColumn(at) {
			hasComments = hasComments || slices.ContainsFunc(rows, func(r *row) bool { return r.Row.Text(at) != "" })
		}
		hasOtherAssignments = hasOtherAssignments || at != f.column && f.sheet.takesPoints(at)
	}
	if hasComments {
		risks = append(risks, "remove the paragraphs and links from feedback comments")
	}
	if slices.ContainsFunc(rows, func(r *row) bool { return r.written == "" && f.hasGrade(r.Row) }) {
		risks = append(risks, "replace other students' grades by rounded or older ones")
	}
	if hasOtherAssignments {
		risks = append(risks, "undo newer grades of other assignments")
	}
	return risks
}
