package gradesheet

import (
	"slices"
	"strings"

	"isrgrade/grader/internal/table"
)

// MustHandIn reports whether a row stands for somebody who is missing without a submission. Staff and Canvas's test
// student are not.
func (l *List) MustHandIn(student StudentRow) bool { return !student.IsTest && !l.isStaff(student.Row) }

// roleColumn returns the index of the column with each person's role in the course, or -1.
func (l *List) roleColumn() int {
	titles := []string{"role", "roles", "course role", "role name", "rolle", "rollen", "rôle", "rôles", "rol"}
	return slices.IndexFunc(l.Header.Texts(), func(text string) bool {
		return slices.Contains(titles, NormalizeTitle(text))
	})
}

// isStaff reports whether each role of a row is known to be one of the staff. Any other role counts as a student's,
// because a student who is overlooked gets no grade.
func (l *List) isStaff(row table.Row) bool {
	staff := []string{
		"ta", "teaching assistant", "instructor", "teacher", "non-editing teacher", "editingteacher", "professor",
		"lecturer", "tutor", "reader", "grader", "staff", "designer", "course builder", "observer", "manager", "admin",
		"administrator", "teacherenrollment", "taenrollment", "designerenrollment", "observerenrollment",
		"trainer/in", "dozent", "dozentin", "tutorin", "enseignant", "profesor",
	}
	for role := range strings.SplitSeq(row.Text(l.roleColumn()), ",") {
		if !slices.Contains(staff, NormalizeTitle(role)) {
			return false
		}
	}
	return true
}
