package sheetroute

import (
	"fmt"
	"slices"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/internal/textfmt"
)

// warnings returns what the instructor must know about the sheet, although it changes nothing.
func (c *column) warnings(r Result, verifies bool) []string {
	warnings := c.warnOfLaterGrades(r.Plan)
	if verifies {
		return slices.Concat(warnings, warnOfUnknownVersions(r.Plan), c.warnOfNewAttempts(r.Plan))
	}
	if r.Doubts == nil && r.Changes != nil {
		return append(warnings, c.warnOfEarlierColumns(r.Plan)...)
	}
	return warnings
}

// warnOfUnknownVersions warns if files were graded before any worksheet had shown their date.
func warnOfUnknownVersions(plan gradeplan.Plan) []string {
	count := 0
	for _, it := range plan.Items {
		if it.Known.Submission.IsUnconfirmed && !it.IsAccepted && it.HasFiles() {
			count++
		}
	}
	if count == 0 {
		return nil
	}
	const text = "isrgrade cannot tell which version was graded for %s, because it read no worksheet with their " +
		"dates before the files. To be sure, download the submissions again, run isrgrade batch, and verify again"
	return []string{fmt.Sprintf(text, textfmt.Plural(count, "student", "students"))}
}

// warnOfNewAttempts warns of cells in which Blackboard shows an old grade and a later attempt. The sheet does not tell
// whether that attempt is the graded one.
func (c *column) warnOfNewAttempts(plan gradeplan.Plan) (warnings []string) {
	for at, it := range plan.Items {
		if !it.IsAccepted && len(it.Results) > 0 && it.Grade.Points != nil && it.Status.NeedsGrade {
			const text = "the cell of %s says %q. If that attempt is not in your download, %s"
			cell := c.list.Students[at].Row.Text(c.at)
			warnings = append(warnings, fmt.Sprintf(text, planreport.Label(it), cell, uploaded.DownloadAgain))
		}
	}
	return warnings
}

// warnOfEarlierColumns warns of the grades that stay behind when the scores move to another column.
func (c *column) warnOfEarlierColumns(plan gradeplan.Plan) (warnings []string) {
	earlier := c.otherColumns(plan)
	for at, title := range c.list.Header.Texts() {
		if !slices.Contains(earlier, title) {
			continue
		}
		id, left := c.idOf(at), 0
		for i, it := range plan.Items {
			base, cell := it.Known.OtherColumns[id].Base, c.grade(c.list.Students[i].Row.Text(at))
			if len(base) == 0 || cell.Points == nil {
				continue
			}
			if cell.Max = base[0].Max; base[:1].MayReplace(cell) {
				left++
			}
		}
		if left > 0 {
			const text = "the column %q still has %s that fill wrote; if that was a mistake, correct it on the platform"
			warnings = append(warnings, fmt.Sprintf(text, title, textfmt.Plural(left, "grade", "grades")))
		}
	}
	return warnings
}
