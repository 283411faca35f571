package class

import (
	"cmp"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
)

// This file handles students without a submission: those who never had one ("absent"), and those whose
// submission has left the class's folder ("gone"). An [Override], the instructor's manual correction of a
// grade, may still name them. A manifest is the stored description of a run.

// isAbsent reports whether the entry is a placeholder for a student who has no submission, but gets points
// from an override.
func (e Entry) isAbsent() bool { return e.Program == "" && len(e.Files) == 0 }

// missingEntries returns an entry without files for each student in gaps.Missing, which lists those on the
// roster who handed in nothing. The receiver and gaps may be nil.
func (r *Roster) missingEntries(gaps *grader.RosterGaps) []Entry {
	if gaps == nil {
		return nil
	}
	rosterIndex := map[string]int{} // indices in the roster, by student id
	if r != nil {
		for at := range r.list.Students {
			rosterIndex[r.person(at).ID] = at
		}
	}
	var entries []Entry
	for _, person := range gaps.Missing {
		entry := Entry{ID: person.ID, Name: person.Name}
		if at, found := rosterIndex[person.ID]; found {
			entry.Email, entry.Keys = r.list.Students[at].Email, r.list.Students[at].Keys // Keys are the student's other ids
		}
		entries = append(entries, entry)
	}
	return entries
}

// entriesWithAbsent returns the plan's entries, and one for each student without a submission whose points an
// override sets.
func (p Plan) entriesWithAbsent() []Entry {
	entries, roster := slices.Clip(p.Entries), p.Students
	gaps := p.Roster // the mismatches between the roster and the submissions
	for _, entry := range roster.missingEntries(gaps) {
		if p.Overrides[entry.ID].Points != nil && indexOfID(entries, entry.ID) < 0 {
			entries = append(entries, entry)
		}
	}
	if order := intake.IDOrder(); len(entries) > len(p.Entries) {
		slices.SortStableFunc(entries, func(a, b Entry) int { return order(a.ID, b.ID) })
	}
	return entries
}

// allEntries returns the submissions of the run, and those that had left the folder before it.
func (m manifest) allEntries() []Entry { return fromStored(slices.Concat(m.Entries, m.Gone)) }

// mergeGone concatenates lists of gone submissions, without duplicates and without those that are back in
// entries.
func mergeGone(entries []Entry, lists ...[]storedEntry) []storedEntry {
	skip := map[string]bool{}
	for _, entry := range entries {
		skip[entry.ID] = !entry.isAbsent()
	}
	var gone []storedEntry
	for _, entry := range slices.Concat(lists...) {
		if !skip[entry.ID] {
			gone, skip[entry.ID] = append(gone, entry), true
		}
	}
	return gone
}

// unusedOverrides returns the students who have an override but no submission, and separately the ids of
// those whom the instructor has marked as reviewed. An override that sets the points of a student who never
// had a submission is in use: it has added an entry for that student.
func (m manifest) unusedOverrides() (unused []grader.Person, reviewed []string) {
	for _, id := range overriddenIDs(m.Overrides) {
		override, person := m.Overrides[id], grader.Person{ID: id, Name: m.nameOfMissing(id)}
		at := slices.IndexFunc(m.Entries, func(r storedEntry) bool { return r.ID == id })
		gone := slices.IndexFunc(m.Gone, func(r storedEntry) bool { return r.ID == id || slices.Contains(r.Keys, id) })
		switch {
		case at >= 0 && (gone < 0 || override.Reviewed || !m.Entries[at].entry().isAbsent()):
			// The override applies to an entry. If the submission has left the folder, that is worth
			// reporting only until the instructor marks it as reviewed.
		case gone >= 0:
			person.Name, person.Note = cmp.Or(person.Name, m.Gone[gone].Name), override.String()+", but the submission has left the folder"
			unused = append(unused, person)
		case override == Override{Reviewed: true, Note: override.Note}: // it does nothing but mark the student as reviewed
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
	for _, person := range m.Roster.Missing {
		if person.ID == id {
			return person.Name
		}
	}
	return ""
}
