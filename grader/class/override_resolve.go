package class

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/grader"
)

// ResolveOverrides finds the submission that each override (a manual correction of a grade) names.
// If the override chooses a program, it sets [Entry.Choice] in entries. Errors include the file and line
// of the override.
func ResolveOverrides(named []NamedOverride, entries []Entry) (Overrides, error) {
	return new(Memory).ResolveOverrides(named, entries, nil, nil)
}

// ResolveOverrides is like the function [ResolveOverrides], but an override may also name a student who
// has no submission: one on the roster (gaps.Missing), or one whom the output folder knows, which m describes.
// The roster and gaps may be nil.
func (m *Memory) ResolveOverrides(named []NamedOverride, entries []Entry, roster *Roster, gaps *grader.RosterGaps) (Overrides, error) {
	facts, _ := readFactsFile(m.out) // Run reports an error
	absent := slices.Concat(roster.missingEntries(withDistinctIDs(gaps, entries)), m.previous.allEntries(), facts.students())
	all, first := Overrides{}, map[string]NamedOverride{}
	for _, override := range named {
		id, err := idOf(override.Name, entries)
		if err != nil {
			id, err = absentID(override.Name, absent, entries, err)
		}
		if last, found := m.idOfKey(override.Name); err != nil && found { // the file or the student is gone, but the line was right
			id, err = last, nil
		}
		if err != nil {
			return nil, fmt.Errorf("%s: overrides: %w", override.Where, err)
		}
		if other, found := first[id]; found {
			return nil, fmt.Errorf("%s: overrides: %q is the same submission as %q at %s; join the two entries", override.Where, override.Name, other.Name, other.Where)
		}
		if err := m.setChoice(override.Override, id, entries); err != nil {
			return nil, fmt.Errorf("%s: the override of %q: %w", override.Where, override.Name, err)
		}
		override.Key = override.Name
		all[id], first[id] = override.Override, override
	}
	return all, nil
}

// idOfKey returns the id that a key of an override meant in the last run.
func (m *Memory) idOfKey(key string) (string, bool) {
	for _, id := range overriddenIDs(m.previous.Overrides) {
		if cmp.Or(m.previous.Overrides[id].Key, id) == key {
			return id, true
		}
	}
	return "", false
}

// absentID returns the id of the only student in absent who has this name and no submission. Otherwise
// it returns the error notFound. A student may occur in absent twice, and the first occurrence counts.
func absentID(name string, absent, entries []Entry, notFound error) (string, error) {
	query := sortedWords(name)
	if slices.ContainsFunc(entries, func(e Entry) bool { return e.hasName(query) }) {
		return "", notFound // the name fits several submissions
	}
	var found []Entry
	for _, entry := range absent {
		isSame := func(other Entry) bool { return other.ID == entry.ID || slices.Contains(entry.Keys, other.ID) } // Keys: the roster's ids
		if (entry.ID == name || entry.hasName(query)) && !slices.ContainsFunc(found, isSame) {
			found = append(found, entry)
		}
	}
	if len(found) != 1 {
		return "", notFound
	}
	return found[0].ID, nil
}

// KeepOverrides returns the overrides of the last run. If an override chooses the program to grade,
// KeepOverrides sets [Entry.Choice] of that submission.
func (m *Memory) KeepOverrides(entries []Entry) (Overrides, error) {
	renamed := map[string]string{} // current ids, by the id under which the last run stored the override
	for _, entry := range entries {
		renamed[m.previous.overrideID(entry)] = entry.ID
	}
	var all Overrides
	for _, old := range overriddenIDs(m.previous.Overrides) {
		id, found := renamed[old]
		if !found {
			id = old
		}
		if all == nil {
			all = Overrides{}
		}
		all[id] = m.previous.Overrides[old]
		_ = m.setChoice(all[id], id, entries) // if the chosen program has disappeared, the reports warn of it
	}
	if len(all) > 0 {
		m.note("keeping the overrides of the last run (%d); give --config to change or remove them", len(all))
	}
	return all, nil
}

// setChoice sets the Choice of the submission with this id, if there is one. It is an error to name a program
// that the submission lacks, unless the last run had the same choice: a resubmission without that file
// must not stop the whole class.
func (m *Memory) setChoice(override Override, id string, entries []Entry) error {
	at := indexOfID(entries, id)
	if at < 0 || override.Program == "" {
		return nil
	}
	entries[at].Choice = override.Program
	err := entries[at].CheckChoice()
	if err != nil {
		entries[at].Choice = ""
	}
	if m.previous.Overrides[m.previous.overrideID(entries[at])].Program == override.Program {
		return nil
	}
	return err
}

// NoteChanges adds a note for each override that was added, changed or removed since the last run.
func (m *Memory) NoteChanges(current Overrides, entries []Entry) {
	names := map[string]string{}
	for _, entry := range entries {
		names[entry.ID] = entry.Name
	}
	for _, id := range overriddenIDs(m.previous.Overrides, current) {
		who := grader.Person{ID: id, Name: names[id]}.Label()
		switch override, found := current[id]; {
		case !found:
			m.note("override of %s removed; it was: %s", who, m.previous.Overrides[id])
		case !override.equal(m.previous.Overrides[id]):
			m.note("override of %s: %s", who, override)
		}
	}
}

// Overrides returns the overrides of the last run, as the instructor wrote them.
func (m *Memory) Overrides() []NamedOverride {
	var named []NamedOverride
	for _, id := range overriddenIDs(m.previous.Overrides) {
		override := m.previous.Overrides[id]
		named = append(named, NamedOverride{Override: override, Name: cmp.Or(override.Key, id)})
	}
	return named
}
