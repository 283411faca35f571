// Package uploaded remembers the grade that a learning platform has for each person, and finds the people whose grade
// there differs from their final score. It does no I/O.
//
// isrgrade cannot observe an upload. It therefore remembers, for each person, the grade that "grades verify" last saw or
// "grades fill" last wrote. It also remembers a [Base], with which it distinguishes the grades that it wrote from those that
// were set on the platform. Reading a sheet updates only the people in that sheet, so course sections, groups, late policies
// and late enrolment need no special rules.
package uploaded

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

// A Row is one person in a grade sheet. Its ID is that of the person's submission, so the members of a group share
// an ID, and a person with two submissions has two rows.
type Row struct {
	students.Student
	Cell                       // in the column that was used last
	Submission SubmissionState `json:"submission,omitzero"`
	Snapshot   Snapshot        `json:"snapshot,omitzero"` // from the last worksheet; releases up to 1.11.0 stored none
	// HasRosterZero is set once "grades fill" has written 0 for a missing submission into a plain roster.
	HasRosterZero bool `json:"roster_zero,omitempty"`
	// Export is the digest of the newest sheet without dates that had this person. Releases up to 1.18.0 stored none.
	Export string `json:"export,omitempty"`
	// Column identifies the sheet's column that the remembered grade belongs to. It is "" for Moodle's worksheet.
	Column       string          `json:"column,omitempty"`
	OtherColumns map[string]Cell `json:"other_columns,omitempty"` // what is remembered of other columns, by their ids
}

// A Cell holds what is remembered of a person's grade in one column.
type Cell struct {
	Grade *Grade `json:"grade,omitempty"` // the grade last written or seen; nil if no such sheet was filled or verified
	Base  Base   `json:"base,omitempty"`
	// IsRepeated is set if the last write was a second attempt to give the platform this person's score, because the
	// cell still showed another grade after the first. If the old grade then appears once more, the platform may be
	// undoing the upload, as a late policy does.
	IsRepeated bool `json:"repeated,omitempty"`
	// Accepted is set if the instructor has accepted the cell as right, although it differs from the results.
	Accepted *Acceptance `json:"accepted,omitempty"`
	// LastAccepted is the instructor's latest acceptance of the cell's current content. Unlike Accepted, it is kept
	// when the score or the submission changes, so that a message can say for which score the cell was accepted.
	LastAccepted *Acceptance `json:"last_accepted,omitempty"`
	// Manual is the grade that somebody had set on the platform, according to the last sheet that was certainly new.
	Manual *Grade `json:"typed,omitempty"`
}

// inColumn returns the row switched to the given column: its grade, base and acceptances are those remembered for that column,
// and those of the previous column move to OtherColumns. If either column has no id, the two are assumed to be the same.
func (r Row) inColumn(column string) Row {
	if column == "" || r.Column == "" || column == r.Column {
		r.Column = cmp.Or(column, r.Column)
		return r
	}
	cells := map[string]Cell{r.Column: r.Cell}
	maps.Copy(cells, r.OtherColumns)
	r.Cell = cells[column]
	delete(cells, column)
	r.Column, r.OtherColumns = column, cells
	return r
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
	if key := ParticipantKey(r.Snapshot.Participant); key != "" {
		names = append(names, strings.ToLower(key))
	}
	if r.Name != "" {
		names = append(names, r.ID+"\n"+r.Name)
	}
	return names
}

// ParticipantKey returns a key for a participant number of Moodle, or "" for none. Unlike the bare number, it finds a
// row whatever the language and the first column of the worksheet are.
func ParticipantKey(number string) string {
	if number == "" {
		return ""
	}
	return "Participant " + number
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

// WithKeys returns the students, among whom a clone that no roster has named gets the keys of its row.
func (rows Rows) WithKeys(all []students.Student) []students.Student {
	all = slices.Clone(all)
	byID := rows.StudentsByID()
	for at, student := range all {
		for _, row := range byID[student.ID] {
			if all[at].Keys == nil && student.Prefix() != "" {
				all[at].Keys = row.Keys
			}
		}
	}
	return all
}

// StudentsByID returns the students of the rows by their ids. The members of a group share one.
func (rows Rows) StudentsByID() map[string][]students.Student {
	byID := map[string][]students.Student{}
	for _, row := range rows {
		byID[row.ID] = append(byID[row.ID], row.Student)
	}
	return byID
}

// HasGrades reports whether any sheet was filled or verified.
func (rows Rows) HasGrades() bool {
	return slices.ContainsFunc(rows, func(row Row) bool { return row.Grade != nil })
}

// Maximum returns the maximum of the last grade sheet, or 0 if it is not known.
func (rows Rows) Maximum() result.Points {
	for _, row := range slices.Backward(rows) {
		if row.Snapshot.Cell.Max > 0 { // A worksheet that was only a roster has no Grade.
			return row.Snapshot.Cell.Max
		}
		if row.Grade != nil {
			return row.Grade.Max
		}
	}
	return 0
}

// finder returns a function that looks up what rows remembers about the person in a row of a new sheet.
func (rows Rows) finder() func(Row) Row {
	byName := map[string]Row{}
	for _, row := range rows {
		for _, name := range row.names() {
			byName[name] = row
		}
	}
	return func(row Row) Row {
		for _, name := range row.names() {
			if known, found := byName[name]; found {
				return known
			}
		}
		return Row{}
	}
}

// Updater returns a function that merges a row of a new sheet with what rows remembers about the same person. If the new row
// has no grade, the remembered grade, base and acceptances are kept.
func (rows Rows) Updater() func(Row) Row {
	find := rows.finder()
	return func(row Row) Row {
		old := find(row)
		old = old.inColumn(row.Column)
		row.Column = old.Column
		if old.OtherColumns != nil {
			row.OtherColumns = old.OtherColumns
		}
		row.Submission = old.Submission.next(row.Submission)
		row.Snapshot = cmp.Or(row.Snapshot, old.Snapshot)
		row.Export = cmp.Or(row.Export, old.Export)
		row.HasRosterZero = row.HasRosterZero || old.HasRosterZero
		old.LastAccepted = cmp.Or(old.Accepted, old.LastAccepted)
		if row.Submission.Changes != old.Submission.Changes {
			old.Accepted = nil
		}
		if row.Grade == nil {
			old.Manual = cmp.Or(row.Manual, old.Manual)
			row.Cell = old.Cell
		}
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

// Joined is used in a merge. It returns rows together with the grades that only another copy of the output folder remembers. If
// both remember a grade for a person, the one in rows is kept. That is safe: a grade that only the other copy has uploaded then
// looks as if someone had changed it on the platform, so "grades fill" does not overwrite it.
func (rows Rows) Joined(other Rows) Rows {
	known := rows.Updater()
	return rows.With(slices.DeleteFunc(rows.MarkRewrittenDates(other), func(row Row) bool {
		return row.Grade == nil && !row.HasRosterZero || known(Row{Student: row.Student}).Grade != nil
	}))
}

// Follow returns the rows with their ids updated for a new run, given the students of the last run and of the new one.
// A sheet may be newer than the roster, so a person moves to another group only if the roster itself has changed.
func (rows Rows) Follow(last, present []students.Student) Rows {
	groupBefore, groupNow := groupFinder(last), groupFinder(present)
	directory := students.NewDirectory(present)
	rows = slices.Clone(rows)
	for i, row := range rows {
		switch before, now := groupBefore(row), groupNow(row); {
		case now != "" && now != before:
			rows[i].ID = now
		case now == "" && before == row.ID && hasMembers(directory, before): // the person has left a remaining group
			row.ID = students.OtherID(row.person())
			rows[i].ID = directory.CurrentID(row.Student)
		case now == "":
			rows[i].ID = directory.CurrentID(row.Student)
		}
	}
	return rows
}

func hasMembers(all students.Directory, id string) bool {
	student, _ := all.Find(id)
	return len(student.Members) > 0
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
