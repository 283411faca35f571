package mirror

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/internal/textfmt"
)

// This file finds how late work is. The date of the class never replaces one that Moodle hides, since an override
// can move it in either direction.

// A Worksheet is a grading worksheet, which has the lateness of students whose due dates the web service hides.
type Worksheet struct {
	Rows  []gradesheet.StudentRow
	Saved time.Time
}

// latenessOf returns what the worksheet says about a student's present work. A row about other work says nothing.
func (w Worksheet) latenessOf(s moodle.Participant, person Identity) late.Lateness {
	at := slices.IndexFunc(w.Rows, func(row gradesheet.StudentRow) bool {
		if person.Number != "" {
			return row.ParticipantNumber() == person.Number
		}
		return person.Email != "" && strings.EqualFold(row.Email, person.Email)
	})
	changed := s.Work.TimeModified
	if at < 0 || changed.After(w.Saved) {
		return late.Lateness{}
	}
	if !uploaded.MayBeSameDate(w.Rows[at].Modified, changed.UTC().Format("2 January 2006, 15:04")) {
		return late.Lateness{}
	}
	return w.Rows[at].Status.Late
}

// lateness returns how late a student's work is. If the due date cannot be read, the worksheet tells, or else unchanged
// work stays as late as it was. Any other work may be late by any time since the end of an extension.
func (r reading) lateness(s moodle.Participant, person Identity, last students.Student) late.Lateness {
	if dates, isKnown := r.dates[s.UserID]; isKnown {
		return late.Between(dates.Due, s.Work.TimeModified)
	}
	own := late.Marked().AtMost()
	isSameWork := last.Version.Moodle == s.Work.Version() && slices.Contains(last.Keys, person.User)
	if isSameWork && last.Late.IsKnown {
		own = last.Late
	}
	if shown := r.worksheet.latenessOf(s, person); shown.IsKnown && (!own.IsExact() || own.Contradicts(shown)) {
		own = shown
	}
	own.HandedIn = s.Work.TimeModified.Unix()
	if limit := late.Between(s.Extension, s.Work.TimeModified).Max; !s.Extension.IsZero() && limit < own.Max {
		own.Min = min(own.Min, limit)
		own.Max = limit
		own.Due = 0
	}
	return own
}

// dueNotes says, for each cause, how many due dates are unknown, and what follows from that.
func (d *description) dueNotes(causes map[int64]error) (notes []string) {
	counts, remedies := map[string]int{}, map[string]string{}
	mayBeLate := func(s students.Student) bool { return s.Late.Min == 0 && s.Late.Max > 0 }
	for _, err := range causes {
		counts[err.Error()]++
		if !errors.Is(err, moodle.ErrOtherGroup) {
			continue
		}
		remedies[err.Error()] = "; use an account that may access all groups"
		if slices.ContainsFunc(d.Submissions, mayBeLate) {
			remedies[err.Error()] += ", or give batch the grading worksheet of their group as --roster"
		}
	}
	for cause, count := range counts {
		const text = "the due date of %s cannot be read, so their new work may be late, they get no new zero, " +
			"and their earlier grades do not follow a change of that date: %s%s"
		notes = append(notes, fmt.Sprintf(text, textfmt.Plural(count, "student", "students"), cause, remedies[cause]))
	}
	slices.Sort(notes)
	return notes
}
