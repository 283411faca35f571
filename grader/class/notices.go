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
func (m manifest) index(facts factStore, otherCases []string) report.Index {
	notices := report.Notices{
		Warnings: m.Warnings, Rescored: m.Rescored, Settings: m.settingsToCheck(), Entries: m.entriesWithoutEffect(facts),
		UnusedOverrides: m.unusedOverrides(facts), InSeveralSections: m.inThisShard(m.inSeveralSections()),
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
		roster.Several = m.inThisShard(roster.Several)
		index.Roster = &roster
	}
	return index
}

// inThisShard returns the students whose first submission, by which their entry is decided, is in this shard.
func (m manifest) inThisShard(students []grader.PersonSubmissions) []grader.PersonSubmissions {
	return slices.DeleteFunc(slices.Clone(students), func(s grader.PersonSubmissions) bool { return !m.Shard.Has(cmp.Or(s.Submissions...)) })
}

// entriesWithoutEffect lists the removed overrides, and the commands whose program was not graded.
func (m manifest) entriesWithoutEffect(facts factStore) []report.Entry {
	var entries []report.Entry
	add := func(entry report.Entry, note string) {
		entry.Text = m.person(entry.ID, facts, note).Label()
		entries = append(entries, entry)
	}
	for _, id := range overriddenIDs(facts.Removed) {
		add(report.Entry{Kind: report.KindRemovedOverride, ID: id}, "it was: "+facts.Removed[id].describe())
	}
	for _, entry := range m.Entries {
		switch wanted := facts.Commands[entry.ID].Override.Program; {
		case wanted != m.Programs[entry.ID]:
			add(report.Entry{Kind: report.KindPendingProgram, ID: entry.ID, Stays: true}, "run batch to grade "+cmp.Or(wanted, "the program that isrgrade chooses"))
		case wanted != "" && entry.Choice == "":
			add(report.Entry{Kind: report.KindMissingProgram, ID: entry.ID, Detail: wanted}, wanted)
		}
	}
	return entries
}

// configName names the configuration file in a sentence.
func (m manifest) configName() string { return cmp.Or(m.Config.Path, "your configuration file") }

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

// decisions describes the commands and the overrides of a run for the reports.
func (m manifest) decisions(facts factStore) map[string]report.Decision {
	all := map[string]report.Decision{}
	for id, joint := range facts.joint(m.Overrides) {
		override, c := m.Overrides[id], facts.Commands[id]
		inForce := facts.Decisions[id]
		if c.covers(override) {
			inForce = c.decision
		} else if !inForce.Override.equal(override) { // it waits for a result
			continue
		}
		d := report.Decision{
			Seen: inForce.Facts, Now: facts.Shown[id], Does: joint.describe(), Points: joint.Points, Deduct: joint.Deduct,
			Confirmed: override.Reviewed || c.covers(override) || c.Override.changesGrade(), Inherited: inForce.Inherited,
		}
		if override == (Override{}) && !joint.changesGrade() {
			d.Does = c.describe()
		}
		if at := m.entryIndex(id); at < 0 {
			d.Name = m.person(id, facts, "").Name
		} else {
			entry := m.Entries[at].entry()
			d.Pending = c.Override.Program != m.Programs[id]
			if joint.Program != "" && entry.Choice == "" {
				d.Does = strings.Replace(d.Does, "graded "+joint.Program, "the submission no longer has "+joint.Program, 1)
			}
			if entry.isMemberName(override.Key) && !c.covers(override) {
				d.OneMember = fmt.Sprintf("the override of %q applies to all of %s", override.Key, joinNames(entry.Members))
			}
		}
		all[id] = d
	}
	return all
}

// isMemberName reports whether a name is that of one member of a group, and not the group's.
func (e Entry) isMemberName(name string) bool {
	members := Entry{Members: e.Members, Keys: e.Keys}
	return len(e.Members) > 1 && name != e.ID && members.hasName(sortedWords(name))
}
