package class

import (
	"cmp"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
)

// This file handles students without a submission: those who never had one, and those whose submission
// has left the class's folder. An override may still name them.

// isAbsent reports whether the entry is that of a student who has no submission, but points by an override.
func (e Entry) isAbsent() bool { return e.Program == "" && len(e.Files) == 0 }

// missing returns an entry without files for each student in gaps.Missing. The receiver and gaps may be nil.
func (r *Roster) missing(gaps *grader.RosterGaps) []Entry {
	if gaps == nil {
		return nil
	}
	rows := map[string]int{}
	if r != nil {
		for at := range r.list.Students {
			rows[r.person(at).ID] = at
		}
	}
	var entries []Entry
	for _, one := range gaps.Missing {
		entry := Entry{ID: one.ID, Name: one.Name}
		if at, found := rows[one.ID]; found {
			entry.Email, entry.Keys = r.list.Students[at].Email, r.list.Students[at].Keys
		}
		entries = append(entries, entry)
	}
	return entries
}

// withAbsent returns the plan's entries, and one for each student without a submission whose points an
// override sets.
func (p Plan) withAbsent() []Entry {
	entries := slices.Clip(p.Entries)
	for _, one := range p.Students.missing(p.Roster) {
		if p.Overrides[one.ID].Points != nil && !slices.ContainsFunc(entries, func(e Entry) bool { return e.ID == one.ID }) {
			entries = append(entries, one)
		}
	}
	if order := intake.IDOrder(); len(entries) > len(p.Entries) {
		slices.SortStableFunc(entries, func(a, b Entry) int { return order(a.ID, b.ID) })
	}
	return entries
}

// everGraded returns the submissions of the run, and those that had left the folder before it.
func (m manifest) everGraded() []Entry {
	var entries []Entry
	for _, one := range slices.Concat(m.Entries, m.Gone) {
		entries = append(entries, one.entry())
	}
	return entries
}

// stillGone joins lists of submissions that were missing, without those that are in entries.
func stillGone(entries []Entry, lists ...[]row) []row {
	skip := map[string]bool{}
	for _, entry := range entries {
		skip[entry.ID] = !entry.isAbsent()
	}
	var gone []row
	for _, one := range slices.Concat(lists...) {
		if !skip[one.ID] {
			gone, skip[one.ID] = append(gone, one), true
		}
	}
	return gone
}

// unusedOverrides returns the students who have an override but no submission, and separately the ids of
// those whom the instructor has marked as reviewed. Points for a student who never had a submission are
// as intended, and not returned.
func (m manifest) unusedOverrides() (unused []grader.Person, reviewed []string) {
	for _, id := range overriddenIDs(m.Overrides) {
		override, person := m.Overrides[id], grader.Person{ID: id, Name: m.nameOfMissing(id)}
		at := slices.IndexFunc(m.Entries, func(one row) bool { return one.ID == id })
		gone := slices.IndexFunc(m.Gone, func(one row) bool { return one.ID == id || slices.Contains(one.Keys, id) })
		switch {
		case at >= 0 && (gone < 0 || override.Reviewed || !m.Entries[at].entry().isAbsent()):
		case gone >= 0:
			person.Name, person.Note = cmp.Or(person.Name, m.Gone[gone].Name), override.String()+", but the submission has left the folder"
			unused = append(unused, person)
		case override == Override{Reviewed: true, Note: override.Note}:
			reviewed = append(reviewed, id)
		default:
			person.Note = override.String() + ", but nothing was handed in"
			unused = append(unused, person)
		}
	}
	return unused, reviewed
}

func (m manifest) nameOfMissing(id string) string {
	if m.Roster == nil {
		return ""
	}
	if at := slices.IndexFunc(m.Roster.Missing, func(one grader.Person) bool { return one.ID == id }); at >= 0 {
		return m.Roster.Missing[at].Name
	}
	return ""
}
