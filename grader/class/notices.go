package class

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report"
)

// index returns what the list "Needs your attention" takes from a run, apart from results and decisions.
func (m manifest) index(otherCases []string) report.Index {
	notices := report.Notices{
		Warnings: m.Warnings, Rescored: m.Rescored, Settings: m.settingsToCheck(),
		UnusedOverrides: m.unusedOverrides(), InSeveralSections: m.inSeveralSections(),
	}
	switch {
	case m.Config.Path != "":
		notices.ConfigFile = filepath.Base(m.Config.Path)
	case len(m.Overrides) > 0: // an earlier release did not store the name
		notices.ConfigFile = "your configuration file"
	}
	withoutResult := map[string]bool{}
	for _, entry := range m.Entries {
		ungraded := slices.Contains(m.Ungraded, entry.ID)
		if ungraded {
			notices.Ungraded = append(notices.Ungraded, entry.person())
		}
		withoutResult[entry.ID] = ungraded || !m.Shard.Has(entry.ID)
	}
	index := report.Index{Title: m.Title, Date: m.Date, OtherCases: otherCases, Notices: notices}
	if m.Roster != nil { // an override is decided where the result is
		roster, elsewhere := *m.Roster, func(p grader.Person) bool { return withoutResult[p.ID] }
		roster.Unknown = slices.DeleteFunc(slices.Clone(roster.Unknown), elsewhere)
		roster.Missing = slices.DeleteFunc(slices.Clone(roster.Missing), elsewhere)
		index.Roster = &roster
	}
	return index
}

// inSeveralSections returns the students who have different files in several sections.
func (m manifest) inSeveralSections() []grader.PersonSubmissions {
	var students []grader.PersonSubmissions
	for _, entry := range m.Entries {
		if entry.SharedID == "" {
			continue
		}
		at := slices.IndexFunc(students, func(s grader.PersonSubmissions) bool { return s.ID == entry.SharedID })
		if at < 0 {
			at = len(students)
			students = append(students, grader.PersonSubmissions{Person: grader.Person{ID: entry.SharedID, Name: entry.Name}})
		}
		students[at].Submissions = append(students[at].Submissions, entry.ID)
	}
	return students
}

// decisions describes the overrides of a run for the reports.
func (m manifest) decisions(facts factStore) map[string]report.Decision {
	entries, all := fromStored(m.Entries), map[string]report.Decision{}
	for id, decided := range facts.Decisions {
		override := m.Overrides[id]
		if !decided.Override.equal(override) { // it waits for a result
			continue
		}
		d := report.Decision{Name: m.nameOfAbsent(id), Seen: decided.Facts, Now: facts.Shown[id], Does: override.describe()}
		key := cmp.Or(override.Key, id)
		if at := indexOfID(entries, id); at >= 0 {
			entry := entries[at]
			if override.Program != "" && entry.Choice == "" {
				d.Does = strings.Replace(d.Does, "graded "+override.Program, "the submission no longer has "+override.Program, 1)
			}
			if entry.isMemberName(key) {
				d.OneMember = fmt.Sprintf("the override of %q applies to all of %s; replace its line with the group's", key, joinNames(entry.Members))
				key = id
			}
		}
		d.Line = override.rewritten().Line(key)
		all[id] = d
	}
	return all
}

// isMemberName reports whether a name is that of one member of a group, and not the group's.
func (e Entry) isMemberName(name string) bool {
	members := Entry{Members: e.Members, Keys: e.Keys}
	return len(e.Members) > 1 && name != e.ID && members.hasName(sortedWords(name))
}
