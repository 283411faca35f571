package gradesheet

import (
	"cmp"
	"strings"
)

// noDueDate is the value of [Student.OwnDueDate] for an empty cell.
const noDueDate = "none"

// markOwnDueDates sets [Student.OwnDueDate]. A worksheet has due dates only if some student or group has an override. The
// teacher's time zone is unknown, so only a status that says "overdue" shows that a date has passed. With a marking workflow
// no status says so, and the date of the majority counts as that of the class. A row without a date among rows
// with one may have an override that Moodle does not show, and its status then counts from the date of the class. That
// override may switch the due date off, or set only a cut-off date, so the row does not show whether the work is late.
func (l *List) markOwnDueDates() {
	counts, hasPassed := map[string]int{}, map[string]bool{}
	for _, student := range l.Students {
		due := student.Row.Text(l.Worksheet.dueColumn)
		counts[due]++
		if due != "" && student.NoSubmission && isOverdue(student.Status) {
			hasPassed[due] = true
		}
	}
	if counts[""] == len(l.Students) {
		return
	}
	for i, student := range l.Students {
		due := student.Row.Text(l.Worksheet.dueColumn)
		if hasPassed[due] || due != "" && len(hasPassed) == 0 && 2*counts[due] > len(l.Students) {
			continue
		}
		l.Students[i].OwnDueDate = cmp.Or(due, noDueDate)
		if due == "" && l.IsWorksheet() {
			l.Students[i].Late = student.Late.AtMost()
		}
	}
}

// isOverdue recognizes "No submission - Assignment is overdue by: 1 day" in any language, by the duration in its second part.
func isOverdue(status string) bool {
	parts := strings.Split(status, statusSeparator)
	return len(parts) > 1 && durationPattern().MatchString(parts[1]) && !extensionPattern().MatchString(parts[1])
}
