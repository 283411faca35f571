package gradesheet

import (
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/record/uploaded"
)

// The time zone of a worksheet is unknown, so its dates cannot be compared with the clock. Only the status of a row
// without a submission shows whether a date has passed, and it does not if the row has a grade, or if the assignment
// has a marking workflow. See col_status in mod/assign/gradingtable.php.

// readDueDates sets the due date and the group of each student's [gradeplan.Status]. A worksheet has a column of due
// dates only if some student or group has an override. The date of the majority then counts as that of the class.
func (l *List) readDueDates() {
	counts := map[string]int{}
	states := map[string]gradeplan.DueState{} // by the text of the date
	for _, student := range l.Students {
		date := student.Row.Text(l.Worksheet.dueColumn)
		counts[date]++
		if state := student.shownDueState(); state != gradeplan.DueUnknown && !student.Status.Due.HasExtension {
			states[date] = max(states[date], state)
		}
	}
	for i, student := range l.Students {
		date, status := student.Row.Text(l.Worksheet.dueColumn), &l.Students[i].Status
		if groups := l.GroupCells(student); len(groups) == 1 && l.participantPrefix != "" {
			status.Group = groups[0]
		}
		due := &status.Due
		due.State = states[date]
		due.Date = date
		due.IsOwn = 2*counts[date] <= len(l.Students)
		switch {
		case date == "" && counts[date] < len(l.Students) && l.IsWorksheet():
			// An override that Moodle does not show may switch the date off, and the status still counts from the date
			// of the class.
			due.State = gradeplan.DueUnknown
			due.IsOwn = true
			status.Late = status.Late.AtMost()
		case due.HasExtension:
			*due = student.extendedDue(due.State)
		case date == "" && due.State == gradeplan.DueAhead: // The assignment may as well have no due date.
			due.State = gradeplan.DueUnknown
		}
	}
}

// extendedDue returns the due date of a student with an extension, given the state of the date without it.
func (s StudentRow) extendedDue(without gradeplan.DueState) gradeplan.Due {
	due := gradeplan.Due{State: s.shownDueState(), IsOwn: true, HasExtension: true}
	isBeforeGrade := func(part string) bool { return uploaded.IsEarlier(part, s.GradeDate) }
	if slices.ContainsFunc(statusParts(s.Status.Text), isBeforeGrade) {
		due.State = gradeplan.DuePassed
	}
	if due.State == gradeplan.DuePassed && without == gradeplan.DueAhead {
		return gradeplan.Due{State: gradeplan.DueUnknown, HasExtension: true}
	}
	return due
}

// shownDueState returns what the status says about the date by which Moodle calls the row overdue. That is the
// extension, even if it is the earlier date.
func (s StudentRow) shownDueState() gradeplan.DueState {
	if s.Status.Work != gradeplan.NoWork {
		return gradeplan.DueUnknown
	}
	state := gradeplan.DueAhead
	for _, part := range statusParts(s.Status.Text)[1:] {
		switch {
		case strings.Trim(part, " -") == "", extensionPattern().MatchString(part):
		case durationPattern().MatchString(part): // "Assignment is overdue by: 1 day", in any language
			return gradeplan.DuePassed
		default:
			state = gradeplan.DueUnknown
		}
	}
	return state
}
