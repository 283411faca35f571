package sheetroute

import (
	"bytes"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/internal/table"
)

// A platform imports every cell of an uploaded sheet, although its own export has rounded the grades and removed the markup
// from comments. This file writes a sheet that has only what is to change.

// allowsPartial reports whether the platform is known to import a sheet that lacks rows and columns.
func (c *column) allowsPartial() bool {
	switch c.platform {
	case moodle:
		return c.isWorksheetGrade()
	case brightspace:
		return slices.ContainsFunc(c.list.Header.Texts(), func(title string) bool {
			return slices.Contains(brightspaceIDs(), gradesheet.NormalizeTitle(title))
		})
	}
	return c.platform == canvas || c.platform == blackboard
}

// partialText returns a sheet with only the rows that were written, or nil if there are none.
func (c *column) partialText(plan gradeplan.Plan) []byte {
	if !slices.ContainsFunc(plan.Items, func(it gradeplan.Item) bool { return it.Write != nil }) {
		return nil
	}
	list := c.list
	lines := []string{c.partialLine(list.Header, "")}
	for _, other := range list.Rows {
		hasMaximum := c.max.text != "" && other.Text(c.at) == c.max.text
		if c.platform == canvas && !list.HasID(other) && hasMaximum {
			lines = append(lines, c.partialLine(other, "")) // "Points Possible"
			break
		}
	}
	for at, it := range plan.Items {
		if it.Write != nil {
			lines = append(lines, c.partialLine(list.Students[at].Row, c.pointsCell(*it.Write)))
		}
	}
	if bytes.HasPrefix(c.text, []byte(byteOrderMark)) {
		lines[0] = byteOrderMark + lines[0]
	}
	newline := "\n"
	if bytes.HasPrefix(c.text[list.Header.Cells[len(list.Header.Cells)-1].End:], []byte("\r\n")) {
		newline = "\r\n"
	}
	return []byte(strings.Join(lines, newline) + newline)
}

// partialLine returns the cells of a row that the platform's importer needs, quoted as in the download. Unless points is "", it
// replaces the grade.
func (c *column) partialLine(row table.Row, points string) string {
	list := c.list
	var cells []string
	for at := range list.Header.Cells {
		switch {
		case at == c.at && points != "":
			cells = append(cells, points)
		case at != c.at && !c.isImported(at):
		case at < len(row.Cells):
			cells = append(cells, string(c.text[row.Cells[at].Start:row.Cells[at].End]))
		default:
			cells = append(cells, "")
		}
	}
	return strings.Join(cells, c.list.Separator)
}
