package collect

import (
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/internal/table"
)

// readLateness reads who is late from the table that Sakai and Classroom 50 put into a download. If that cannot be
// read, the lateness stays unknown.
func (c Listing) readLateness() {
	name, hasTable := map[string]string{"Sakai": "grades.csv", "Classroom 50": "scores.csv"}[c.Layout]
	if !hasTable {
		return
	}
	text, _ := folder.ReadRegularFile(filepath.Join(c.Folder, name))
	rows, _ := table.Rows(text, ',')
	lateColumn := -1
	for _, row := range rows {
		cells := row.Texts()
		if lateColumn < 0 { // Sakai has a title above the headings.
			lateColumn = max(slices.Index(cells, "Late submission"), slices.Index(cells, "late"))
			continue
		}
		for i, submission := range c.Submissions {
			if cell := row.Text(lateColumn); cell != "" && submission.isNamedIn(cells) {
				c.Submissions[i].Late = late.FromCell(cell)
			}
		}
	}
}

// isNamedIn reports whether a row of such a table is about the submission. Classroom 50 has a row for each commit that
// was handed in, whose tag ends with the start of the commit's id.
func (e Submission) isNamedIn(cells []string) bool {
	if at := slices.IndexFunc(cells, func(cell string) bool { return strings.HasPrefix(cell, "submit/") }); at >= 0 {
		commit := cells[at][strings.LastIndex(cells[at], "-")+1:]
		return strings.EqualFold(cells[0], e.ID) && strings.HasPrefix(e.Version.Commit, commit)
	}
	return slices.Contains(cells[:min(2, len(cells))], e.ID) // Sakai has two columns of ids.
}
