package mirror

import (
	"testing"
	"time"

	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
)

func TestHowLateWorkIsIfMoodleHidesTheDueDate(t *testing.T) {
	const inBerlin = "Tuesday, 29 December 2026, 11:00 PM"
	present := work("submitted", 0, 1)
	graded := func(s moodle.SubmissionRecord, l late.Lateness) students.Student {
		return students.Student{Keys: []string{"u5"}, Late: l, Version: students.Version{Moodle: s.Version()}}
	}
	sheet := func(number, modified string, saved time.Duration) Worksheet {
		row := gradesheet.StudentRow{Identifier: "Participant " + number, Email: "ada@example.com", Modified: modified}
		row.Status.Late = late.FromWorksheet("2 days 3 hours late")
		return Worksheet{[]gradesheet.StudentRow{row}, due.Add(saved)}
	}
	type span struct{ min, max late.Duration }
	unknown, ofSheet := span{0, late.Forever}, span{51 * late.Hour, 52*late.Hour - late.Second}
	fresh, exact := sheet("9", inBerlin, time.Hour), 51*late.Hour+late.Minute
	for name, c := range map[string]struct {
		number    string
		extension time.Time
		last      students.Student
		worksheet Worksheet
		want      span
	}{
		"at the date of the class": {want: unknown},
		"within an extension":      {extension: due.Add(time.Hour), want: span{}},
		"after an extension":       {extension: due.Add(-time.Hour), want: span{0, late.Hour}},
		"the same work":            {last: graded(present, late.By(late.Hour)), want: span{late.Hour, late.Hour}},
		"the same, and extended":   {last: graded(present, late.By(late.Hour)), extension: due, want: span{}},
		"the same, never known":    {last: graded(present, late.Lateness{}), want: unknown},
		"that of a group which she has joined": {
			last: students.Student{Late: late.By(0), Version: students.Version{Moodle: present.Version()}},
			want: unknown,
		},
		"new work": {last: graded(work("submitted", -time.Hour, 1), late.By(0)), want: unknown},

		"a row with her address":       {worksheet: fresh, want: ofSheet},
		"a row with her number":        {number: "9", worksheet: fresh, want: ofSheet},
		"a row with another number":    {number: "8", worksheet: fresh, want: unknown},
		"a sheet from before the work": {worksheet: sheet("9", inBerlin, -time.Minute), want: unknown},
		"a row about an earlier upload": {
			worksheet: sheet("9", "Tuesday, 29 December 2026, 8:07 PM", time.Hour), want: unknown,
		},
		"a row that is vaguer": {last: graded(present, late.By(exact)), worksheet: fresh, want: span{exact, exact}},
		"a row that differs":   {last: graded(present, late.By(0)), worksheet: fresh, want: ofSheet},
	} {
		r := reading{class: &moodle.ClassState{DueDate: due}, worksheet: c.worksheet}
		s := moodle.Participant{UserID: 5, Work: present, Extension: c.extension}
		got := r.lateness(s, Identity{Number: c.number, User: "u5", Email: "Ada@example.com"}, c.last)
		if (span{got.Min, got.Max}) != c.want || !got.IsKnown {
			t.Errorf("%s: got %+v; want %v", name, got, c.want)
		}
	}
}

func TestAnOlderWorksheetDoesNotReplaceWhatANewerOneHasSaid(t *testing.T) {
	present := work("submitted", 0, 1)
	class := &moodle.ClassState{Students: []moodle.Participant{{UserID: 5, Number: 9, Work: present}}}
	var last description
	for i, step := range []struct {
		saved      time.Duration
		says, want string
	}{
		{2 * time.Hour, "1 day late", "1 day late"},
		{time.Hour, "2 hours late", "1 day late"},
		{3 * time.Hour, "2 hours late", "2 hours late"},
	} {
		row := gradesheet.StudentRow{Identifier: "Participant 9", Modified: "Tuesday, 29 December 2026, 11:00 PM"}
		row.Status.Late = late.FromWorksheet(step.says)
		sheet := Worksheet{[]gradesheet.StudentRow{row}, due.Add(step.saved)}
		r := reading{class: class, worksheet: sheet, lastSaved: last.WorksheetSaved}
		last = *r.describe(Earlier{Submissions: last.Submissions})
		if got := last.Submissions[0].Late.String(); got != step.want {
			t.Errorf("after worksheet %d, the work is %q, want %q", i+1, got, step.want)
		}
	}
}
