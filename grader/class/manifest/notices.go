package manifest

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/students"
	"isrgrade/grader/result"
)

// Index returns the data from which package attention computes the list "Needs your attention" for this run. The caller must
// add the summaries of the results, and the decisions.
func (m Run) Index(facts decision.Store, otherCases []string) attention.Index {
	notices := attention.Notices{
		Warnings: m.Warnings, Rescored: m.Rescored, Settings: m.SettingsToCheck(), Entries: append(m.entriesWithoutEffect(facts), m.rollbackEntries()...),
		Sheets: facts.Sheets, Members: map[string][]students.Member{}, UnusedOverrides: m.unusedOverrides(facts), InSeveralSections: m.inThisShard(m.inSeveralSections()),
	}
	switch {
	case m.Config.Path != "":
		notices.ConfigFile = filepath.Base(m.Config.Path)
	case len(m.Overrides) > 0: // earlier releases stored the overrides, but not the name of their file
		notices.ConfigFile = "your configuration file"
	}
	notices.AcceptedTrack = m.AcceptedTrack
	withoutResult := map[string]bool{}
	notices.Versions = map[string]students.Version{}
	notices.SupersededBy = map[string]string{}
	notices.SecondRepositories = students.SecondRepositories(m.Entries)
	for _, entry := range m.Entries {
		notices.SupersededBy[entry.ID] = entry.SupersededBy
		notices.Versions[entry.ID] = m.versionOf(entry)
		ungraded := slices.Contains(m.Ungraded, entry.ID)
		if ungraded {
			notices.Ungraded = append(notices.Ungraded, entry.Person())
		}
		withoutResult[entry.ID] = ungraded || !m.Shard.Has(entry.ID)
		if withoutResult[entry.ID] {
			notices.WithoutResult = append(notices.WithoutResult, entry.ID)
		}
		if len(entry.Members) > 0 {
			notices.Members[entry.ID] = entry.Members
		}
	}
	index := attention.Index{Title: m.Title, Date: m.Date, Edition: m.Edition, OtherCases: otherCases, Notices: notices}
	// Omit the roster's mismatches for the students who have no result in this folder, for example because another shard grades
	// them. The folder that has the result lists them.
	if m.Roster != nil {
		roster, elsewhere := *m.Roster, func(p result.Person) bool { return withoutResult[p.ID] }
		roster.Unknown = slices.DeleteFunc(slices.Clone(roster.Unknown), elsewhere)
		roster.Missing = slices.DeleteFunc(slices.Clone(roster.Missing), elsewhere)
		roster.Several = m.inThisShard(roster.Several)
		roster.WithoutZero = slices.Clip(roster.WithoutZero)
		for _, gone := range m.Gone {
			roster.WithoutZero = append(roster.WithoutZero, result.Person{ID: cmp.Or(gone.Keys...)})
		}
		index.Roster = &roster
	}
	return index
}

// versionOf returns the version of a submission. A clone that can no longer be read keeps the later work that it had.
func (m Run) versionOf(entry students.Student) students.Version {
	last := m.Newest[entry.ID].Version
	if entry.Version.Unreadable == "" || last.Fetched == nil {
		return entry.Version
	}
	last.Unreadable = entry.Version.Unreadable
	return last
}

// inThisShard takes students who have several submissions, and returns those whose first submission belongs to this shard. The
// warning about such a student is listed under the id of the first submission, so only that shard should show it.
func (m Run) inThisShard(students []result.PersonSubmissions) []result.PersonSubmissions {
	return slices.DeleteFunc(slices.Clone(students), func(s result.PersonSubmissions) bool { return !m.Shard.Has(cmp.Or(s.Submissions...)) })
}

// entriesWithoutEffect returns the entries of "Needs your attention" for the decisions that currently have no effect: overrides
// that were removed from the configuration file, decisions that a merge rejected, and commands that choose a program which has
// not been graded yet or is not in the submission.
func (m Run) entriesWithoutEffect(facts decision.Store) []decision.Entry {
	var entries []decision.Entry
	add := func(entry decision.Entry, note string) {
		message := decision.About(m.Person(entry.ID, facts, note), "")
		entries = append(entries, entry.Saying(message))
	}
	for _, id := range decision.IDs(facts.Removed) {
		add(decision.Entry{Kind: decision.KindRemovedOverride, ID: id}, "it was: "+facts.Removed[id].Describe())
	}
	for _, id := range slices.Sorted(maps.Keys(facts.Conflicts)) {
		if conflict := facts.DescribeConflicts(id, m.Overrides[id]); conflict != "" {
			add(decision.Entry{Kind: decision.KindConflict, ID: id, Detail: conflict}, conflict)
		}
	}
	for _, entry := range m.Entries {
		switch wanted := facts.Commands[entry.ID].Override.Program; {
		case m.IsPending(entry.ID, wanted):
			add(decision.Entry{Kind: decision.KindPendingProgram, ID: entry.ID, Detail: wanted, Stays: true},
				"run batch to grade "+cmp.Or(wanted, "the program that isrgrade chooses"))
		case wanted != "" && entry.Choice == "":
			add(decision.Entry{Kind: decision.KindMissingProgram, ID: entry.ID, Detail: wanted}, wanted)
		}
	}
	return entries
}

// IsPending reports whether the program that is chosen for a student differs from the choice that this run graded, so that
// another run is needed. An empty program means that isrgrade chooses. IsPending returns false for a student without a
// submission.
func (m Run) IsPending(id, program string) bool {
	return program != m.Programs[id] && slices.ContainsFunc(m.Entries, func(s students.Student) bool { return s.ID == id && !s.IsAbsent() })
}

// ConfigName returns the path of the configuration file for use in a message, or a general phrase if the path is unknown.
func (m Run) ConfigName() string { return cmp.Or(m.Config.Path, "your configuration file") }

// inSeveralSections returns the students who have handed in different files in several sections of the course, each with the
// ids of those submissions.
func (m Run) inSeveralSections() []result.PersonSubmissions {
	var students []result.PersonSubmissions
	for _, entry := range m.Entries {
		if entry.SharedID == "" {
			continue
		}
		at := slices.IndexFunc(students, func(s result.PersonSubmissions) bool { return s.ID == entry.SharedID })
		if at < 0 {
			at = len(students)
			students = append(students, result.PersonSubmissions{Person: result.Person{ID: entry.SharedID, Name: entry.Name}})
		}
		students[at].Submissions = append(students[at].Submissions, entry.ID)
	}
	return students
}

// Decisions combines each student's command and override into one [decision.Decision] for the reports, by student id.
func (m Run) Decisions(facts decision.Store) map[string]decision.Decision {
	all, inSheets := map[string]decision.Decision{}, facts.Rows.Students()
	for id, joint := range facts.Combined(m.Overrides) {
		override, c := m.Overrides[id], facts.Commands[id]
		inForce := facts.Overrides[id]
		if c.Accepts(override) {
			inForce = decision.OverrideWithFacts{Override: c.Override, Facts: c.Facts}
			// The log does not have this override yet, because an override is recorded only once its student has a result.
		} else if !inForce.Override.Equal(override) {
			continue
		}
		d := decision.Decision{
			Seen: inForce.Facts, Now: facts.Shown[id], Does: joint.Describe(), Points: joint.Points, Deduct: joint.Deduct,
			Confirmed: override.Reviewed || c.Accepts(override) || c.Override.ChangesGrade(), FromFirstRun: inForce.FromFirstRun,
			CanUndo: c.Override.ChangesGrade(), ChoosesProgram: joint.Program != "",
		}
		if override == (decision.Override{}) && !joint.ChangesGrade() {
			d.Does = c.Describe()
		}
		if at := students.Index(m.Entries, id); at < 0 {
			d.Name = m.Person(id, facts, "").Name
		} else {
			entry := m.Entries[at].WithSheet(inSheets)
			d.Pending = m.IsPending(id, c.Override.Program)
			if joint.Program != "" && entry.Choice == "" {
				d.Does = joint.DescribeWithoutProgram()
			}
			if entry.IsMemberName(override.Key) && !c.Accepts(override) {
				d.OneMember = fmt.Sprintf("the override of %q applies to all of %s", override.Key, students.JoinNames(entry.Members))
			}
		}
		all[id] = d
	}
	return all
}

// unusedOverrides returns the students whose decision changes a grade, but who have no result to apply it to.
func (m Run) unusedOverrides(facts decision.Store) []result.Person {
	var unused []result.Person
	joint := facts.Combined(m.Overrides)
	for _, id := range decision.IDs(joint) {
		if joint[id].ChangesGrade() && students.Index(m.Entries, id) < 0 {
			unused = append(unused, m.Person(id, facts, joint[id].Describe()+", but there is no submission"))
		}
	}
	return unused
}
