package gradesheet

import (
	"slices"
	"strings"
)

// IsCanvas reports whether the list is Canvas's gradebook export.
func (l *List) IsCanvas() bool {
	first := NormalizeTitle(l.Header.Text(0))
	return l.columns.hasCanvasIDs() || len(l.columns.keysTitled("id")) > 0 && (first == "student" || first == "lastname")
}

// IsCanvasStudentColumn reports whether a column is one of those that Canvas's importer expects before the assignments. It
// refuses a file that lacks Section; see header? in lib/gradebook_importer.rb.
func (l *List) IsCanvasStudentColumn(at int) bool {
	titles := []string{"student", "lastname", "firstname", "id", "sis user id", "sis login id", "integration id", "root account", "section"}
	return slices.Contains(titles, NormalizeTitle(l.Header.Text(at)))
}

// IsFeedbackColumn reports whether a column of Moodle's worksheet holds feedback. In every language, such columns follow the
// date of the grade.
func (l *List) IsFeedbackColumn(at int) bool {
	w := l.Worksheet
	last := max(w.GradeColumn, w.MaximumColumn, w.ScaleColumn, w.editableColumn, w.DateColumn, w.gradeDateColumn)
	return at > last && !l.IsIDColumn(at) || NormalizeTitle(l.Header.Text(at)) == "feedback comments"
}

// IsMoodleGradebook reports whether the list is an export of Moodle's gradebook, which is easily mistaken for the worksheet. In
// every language, its last column has the Unix time of the download.
func (l *List) IsMoodleGradebook() bool {
	last := len(l.Header.Cells) - 1
	return len(l.Students) > 0 && !l.IsIDColumn(last) &&
		!slices.ContainsFunc(l.Students, func(student StudentRow) bool {
			cell := student.Row.Text(last)
			return len(cell) != 10 || cell[0] != '1' || strings.Trim(cell, "0123456789") != ""
		})
}
