package attention

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/manifest"
)

// IndexOf returns the data from which the list "Needs your attention" is computed for a run. The caller must
// add the summaries of the results, and the decisions.
func IndexOf(m manifest.Manifest, store decision.Store, otherCases []string) Index {
	notices := Notices{
		Warnings: m.Warnings, Rescored: m.Rescored, Settings: SettingsToCheck(m),
		Entries:           append(entriesWithoutEffect(m, store), rollbackEntries(m)...),
		Sheets:            store.Sheets,
		Members:           map[string][]students.Member{},
		UnusedDecisions:   unusedDecisions(m, store),
		InSeveralSections: inThisShard(m, inSeveralSections(m)),
		Folder:            m.Folder,
		Refused:           store.Refused,
		Shown:             store.Shown,
		Arrived:           store.Arrived,
		Earlier:           store.Versions,
		Terms:             m.Terms(),
	}
	if m.Config.Path != "" {
		notices.ConfigFile = filepath.Base(m.Config.Path)
	}
	notices.IsFromMoodle = m.IsFromMoodle
	notices.AcceptedTrack = m.AcceptedTrack
	withoutResult := map[string]bool{}
	notices.Versions = map[string]students.Version{}
	notices.SupersededBy = map[string]string{}
	notices.SecondRepositories = students.SecondRepositories(m.Submissions)
	for _, student := range m.Submissions {
		notices.SupersededBy[student.ID] = student.SupersededBy
		notices.Versions[student.ID] = versionOf(m, student)
		ungraded := slices.Contains(m.Ungraded, student.ID)
		if ungraded {
			notices.Ungraded = append(notices.Ungraded, student.Person())
		}
		withoutResult[student.ID] = ungraded || !m.Shard.Has(student.ID)
		if withoutResult[student.ID] {
			notices.WithoutResult = append(notices.WithoutResult, student.ID)
		}
		if len(student.Members) > 0 {
			notices.Members[student.ID] = student.Members
		}
	}
	index := Index{Title: m.Title, Date: m.Date, Edition: m.Edition, OtherCases: otherCases, Notices: notices}
	// Omit the roster's mismatches for the students who have no result in this folder, for example because another
	// shard grades them. The folder that has the result lists them.
	if m.Roster != nil {
		roster, elsewhere := *m.Roster, func(p students.Person) bool { return withoutResult[p.ID] }
		roster.Unknown = slices.DeleteFunc(slices.Clone(roster.Unknown), elsewhere)
		roster.Missing = slices.DeleteFunc(slices.Clone(roster.Missing), elsewhere)
		roster.Several = inThisShard(m, roster.Several)
		roster.WithoutZero = slices.Clip(roster.WithoutZero)
		for _, gone := range m.Gone {
			roster.WithoutZero = append(roster.WithoutZero, students.Person{ID: cmp.Or(gone.Keys...)})
		}
		index.Roster = &roster
	}
	return index
}

// versionOf returns the version of a submission. A clone that can no longer be read keeps the later work that it had.
func versionOf(m manifest.Manifest, student students.Student) students.Version {
	last := m.Newest[student.ID].Version
	if student.Version.Unreadable == "" || last.Fetched == nil {
		return student.Version
	}
	last.Unreadable = student.Version.Unreadable
	return last
}

// inThisShard takes students who have several submissions, and returns those whose first submission belongs to this
// shard. The warning about such a student is listed under the id of the first submission, so only that shard should
// show it.
func inThisShard(m manifest.Manifest, all []students.PersonSubmissions) []students.PersonSubmissions {
	return slices.DeleteFunc(slices.Clone(all), func(s students.PersonSubmissions) bool {
		return !m.Shard.Has(cmp.Or(s.Submissions...))
	})
}

// entriesWithoutEffect returns the entries of "Needs your attention" for the decisions that currently have no effect:
// those that a merge rejected, and those that choose a program which has not been graded yet or is not in the
// submission.
func entriesWithoutEffect(m manifest.Manifest, store decision.Store) []decision.Entry {
	var entries []decision.Entry
	known := m.Directory(store)
	add := func(entry decision.Entry, note string) {
		message := decision.About(known.Person(entry.ID, note), "")
		entries = append(entries, entry.Saying(message))
	}
	for _, id := range slices.Sorted(maps.Keys(store.Conflicts)) {
		if conflict := store.DescribeConflicts(id, m.Total); conflict != "" {
			add(decision.Entry{Kind: decision.KindConflict, ID: id, Detail: conflict}, conflict)
		}
	}
	for _, student := range m.Submissions {
		switch wanted := store.Commands[student.ID].Adjustment.Program; {
		case m.IsPending(student.ID, wanted):
			add(decision.Entry{Kind: decision.KindPendingProgram, ID: student.ID, Detail: wanted, NotDismissible: true},
				"run batch to grade "+cmp.Or(wanted, "the program that isrgrade chooses"))
		case wanted != "" && student.Choice == "":
			add(decision.Entry{Kind: decision.KindMissingProgram, ID: student.ID, Detail: wanted}, wanted)
		}
	}
	return entries
}

// inSeveralSections returns the students who have handed in different files in several sections of the course, each
// with the ids of those submissions.
func inSeveralSections(m manifest.Manifest) []students.PersonSubmissions {
	var all []students.PersonSubmissions
	for _, student := range m.Submissions {
		if student.SharedID == "" {
			continue
		}
		at := slices.IndexFunc(all, func(s students.PersonSubmissions) bool { return s.ID == student.SharedID })
		if at < 0 {
			at = len(all)
			person := students.Person{ID: student.SharedID, Name: student.Name}
			all = append(all, students.PersonSubmissions{Person: person})
		}
		all[at].Submissions = append(all[at].Submissions, student.ID)
	}
	return all
}

// unusedDecisions returns the students whose decision changes a grade, but who have no result to apply it to.
func unusedDecisions(m manifest.Manifest, store decision.Store) []students.Person {
	var unused []students.Person
	submitted, known := students.NewDirectory(m.Submissions), m.Directory(store)
	for _, id := range decision.IDs(store.State) {
		if set := store.Commands[id].Adjustment; set.ChangesGrade() && !submitted.Has(id) {
			unused = append(unused, known.Person(id, set.In(m.Total).Describe()+", but there is no submission"))
		}
	}
	return unused
}
