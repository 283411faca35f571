package class

import (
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

// unusedOverrides returns the students whose override changes a grade, but who have no result to apply it to.
func (m manifest) unusedOverrides() []grader.Person {
	var unused []grader.Person
	for _, id := range overriddenIDs(m.Overrides) {
		override := m.Overrides[id]
		if changesGrade := override.Points != nil || override.Deduct != nil || override.Program != ""; changesGrade && m.entryIndex(id) < 0 {
			unused = append(unused, grader.Person{ID: id, Name: m.nameOfAbsent(id), Note: override.describe() + ", but there is no submission"})
		}
	}
	return unused
}

func (m manifest) entryIndex(id string) int {
	return slices.IndexFunc(m.Entries, func(r storedEntry) bool { return r.ID == id })
}

// nameOfAbsent returns the name of a student without a submission, or "".
func (m manifest) nameOfAbsent(id string) string {
	var people []grader.Person
	if m.Roster != nil {
		people = slices.Clone(m.Roster.Missing)
	}
	for _, entry := range m.Gone {
		people = append(people, entry.person())
	}
	if at := slices.IndexFunc(people, func(p grader.Person) bool { return p.ID == id }); at >= 0 {
		return people[at].Name
	}
	return ""
}

// A student has the platform's id with a submission, and the roster's id without one.

// overrideID returns the id under which the run stored the override of a submission's author. It
// is one of the roster's ids (entry.Keys) instead of entry.ID if the author had no submission then.
func (m manifest) overrideID(entry Entry) string {
	if _, found := m.Overrides[entry.ID]; found {
		return entry.ID
	}
	for _, key := range entry.Keys {
		_, overridden := m.Overrides[key]
		if at := m.entryIndex(key); overridden && (at < 0 || m.Entries[at].entry().isAbsent()) {
			return key
		}
	}
	return entry.ID
}

// formerID returns the id that a student of a later run, which has the given entries, had in the run that m describes.
func (m manifest) formerID(id string, entries []Entry) string {
	if at := indexOfID(entries, id); at >= 0 && !entries[at].isAbsent() {
		return m.overrideID(entries[at])
	}
	if _, found := m.Overrides[id]; found || m.entryIndex(id) >= 0 {
		return id
	}
	for _, entry := range m.allEntries() {
		_, overridden := m.Overrides[entry.ID]
		if slices.Contains(entry.Keys, id) && indexOfID(entries, entry.ID) < 0 && (overridden || m.entryIndex(entry.ID) >= 0) {
			return entry.ID
		}
	}
	return id
}
