// Package platform remembers the grade that a learning platform has for each person, and finds the people whose grade
// there differs from their final score. It does no I/O.
//
// isrgrade cannot observe an upload, so it remembers one grade for each person: the one that "grades verify" last saw,
// or that "grades fill" last wrote. Reading a sheet changes only the grades of the people in it, so course sections,
// groups and late enrolment need no special rules.
package platform

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/result"
)

// A Row is one person in a grade sheet. Its ID is that of the person's submission, so the members of a group share
// an ID, and a person with two submissions has two rows.
type Row struct {
	students.Student
	Grade      *Grade     `json:"grade,omitempty"` // nil if no sheet with this person was filled or verified
	Submission Submission `json:"submission,omitzero"`
}

// A Grade is the content of a cell. Both Points and Text are unset if the cell is empty.
type Grade struct {
	Points *result.Points `json:"points,omitempty"`
	Text   string         `json:"text,omitempty"` // anything but a number, such as EX
	Max    result.Points  `json:"max,omitempty"`  // the sheet's maximum; 0 if it has none
}

// IsExcused reports whether the cell has a word, such as EX, in place of a grade. The instructor entered that word on
// purpose, so the cell counts as agreeing with every score.
func (g Grade) IsExcused() bool { return g.Text != "" && !strings.ContainsAny(g.Text, "0123456789") }

// Agrees reports whether the cell is right for a score out of outOf points, after scaling to the sheet's maximum.
func (g Grade) Agrees(score, outOf result.Points) bool {
	return g.IsExcused() || g.Points != nil && *g.Points == Scale(score, outOf, g.Max)
}

// IsZero reports whether the cell has 0 points.
func (g *Grade) IsZero() bool { return g != nil && g.Points != nil && *g.Points == 0 }

// AgreesWithNoScore reports whether the cell is right for a student who has handed in nothing.
func (g Grade) AgreesWithNoScore() bool {
	return g.IsExcused() || g.IsZero() || g.Points == nil && g.Text == ""
}

// Scale converts a score from one maximum to another, and rounds it to the nearest hundredth. If either maximum is 0,
// which means unknown, it returns the score unchanged.
func Scale(score, from, to result.Points) result.Points {
	if from == 0 || to == 0 {
		return score
	}
	return (score*to*2 + from) / (from * 2)
}

// person returns a string that distinguishes the row's person from the others in the same sheet.
func (r Row) person() string { return cmp.Or(cmp.Or(r.Keys...), r.ID) }

// names returns the strings by which the person can be recognized in another sheet or in a roster. A numeric id is
// included only if it is the first key, because numbers from different columns can be equal by coincidence.
func (r Row) names() []string {
	var names []string
	for i, key := range r.Keys {
		if i == 0 || strings.Trim(key, "0123456789") != "" {
			names = append(names, strings.ToLower(key))
		}
	}
	if r.Name != "" {
		names = append(names, r.ID+"\n"+r.Name)
	}
	return names
}

// Rows holds the people of all grade sheets that have been read so far.
type Rows []Row

// Students returns the student of each row, without the grade and the state of the submission.
func (rows Rows) Students() []students.Student {
	var all []students.Student
	for _, row := range rows {
		all = append(all, row.Student)
	}
	return all
}

// HasGrades reports whether any sheet was filled or verified.
func (rows Rows) HasGrades() bool {
	return slices.ContainsFunc(rows, func(row Row) bool { return row.Grade != nil })
}

// Updater returns a function that merges a row of a new sheet with what rows remembers about the same person. If the
// new row has no grade, the remembered grade is kept.
func (rows Rows) Updater() func(Row) Row {
	byName := map[string]Row{}
	for _, row := range rows {
		for _, name := range row.names() {
			byName[name] = row
		}
	}
	return func(row Row) Row {
		var old Row
		for _, name := range slices.Backward(row.names()) {
			if known, found := byName[name]; found {
				old = known
			}
		}
		row.Grade, row.Submission = cmp.Or(row.Grade, old.Grade), old.Submission.next(row.Submission)
		return row
	}
}

// With returns the rows updated with a new sheet. People who are not in that sheet keep their rows.
func (rows Rows) With(sheet Rows) Rows {
	inSheet, hasID := map[string]bool{}, map[string]bool{}
	for _, row := range sheet {
		hasID[row.ID] = true
		for _, name := range row.names() {
			inSheet[name] = true
		}
	}
	var all Rows
	for _, old := range rows {
		if slices.ContainsFunc(old.names(), func(name string) bool { return inSheet[name] }) || hasID[old.ID] && len(old.Keys) == 0 {
			continue
		}
		all = append(all, old)
	}
	update := rows.Updater()
	for _, row := range sheet {
		all = append(all, update(row))
	}
	return all
}

// Follow returns the rows with their ids updated for a new run, given the students of the last run and of the new one.
// A sheet may be newer than the roster, so a person moves to another group only if the roster itself has changed.
func (rows Rows) Follow(last, present []students.Student) Rows {
	groupBefore, groupNow := groupFinder(last), groupFinder(present)
	rows = slices.Clone(rows)
	for i, row := range rows {
		switch before, now := groupBefore(row), groupNow(row); {
		case now != "" && now != before:
			rows[i].ID = now
		case now == "" && before == row.ID && hasMembers(present, before): // the person has left a group that still exists
			row.ID = students.OtherID(row.person())
			rows[i].ID = students.CurrentID(row.Student, present)
		case now == "":
			rows[i].ID = students.CurrentID(row.Student, present)
		}
	}
	return rows
}

func hasMembers(all []students.Student, id string) bool {
	at := students.Index(all, id)
	return at >= 0 && len(all[at].Members) > 0
}

// groupFinder returns a function that looks up the group of a row's person. That function returns the id of the group's
// submission, or "" if the person is in no group.
func groupFinder(all []students.Student) func(Row) string {
	groups := map[string]string{}
	for _, student := range all {
		for _, member := range student.Members {
			groups[strings.ToLower(member.ID)], groups[strings.ToLower(member.Email)] = student.ID, student.ID
		}
	}
	return func(row Row) string {
		for _, name := range row.names() {
			if id, found := groups[name]; found {
				return id
			}
		}
		return ""
	}
}
