package hold

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/internal/lists"
)

// ClassFacts holds all that is known about the students of a run.
type ClassFacts struct {
	Summaries []summary.Summary
	// Roster holds the mismatches between the list of enrolled students and the submissions. It may be nil.
	Roster *students.RosterGaps
	// OtherCases are the ids of the submissions that were graded on a different set of cases than the rest.
	OtherCases []string
	Notices    Notices
}

// Notices holds what the instructor should know about a run, apart from its results.
type Notices struct {
	Warnings        []string          // problems with the cases
	Rescored        []students.Person // submissions whose score changed because the settings did
	UnusedDecisions []students.Person // students with a decision and no submission to apply it to
	Ungraded        []students.Person // submissions without a current result

	Settings          []string                     // warnings about settings that were dropped by accident or not read
	ConfigFile        string                       // the name of the configuration file that was last used; "" if unknown
	InSeveralSections []students.PersonSubmissions // students with different files in several sections of the course
	Decisions         map[string]decision.Decision // the decisions, by id
	Sheets            decision.Sheets              // what the grade sheets have shown
	Members           map[string][]students.Member // the members of each group, by the id of its submission
	Versions          map[string]students.Version  // by the id of a submission
	Rollbacks         map[string]Rollback          // by the id of a submission
	WithoutResult     []string                     // the ids of the submissions in Ungraded, and of those in other shards
	Entries           []decision.Entry             // entries without a result or a text, such as a conflict of a merge

	AcceptedTrack string // the instructor knows that most programs are for this other exercise

	IsFromMoodle bool // whether the class comes from Moodle's web service, which needs no sheet or download

	Folder            string                    // the folder or archive of submissions
	Refused           []decision.Work           // see [decision.Store]
	Shown             map[string]decision.Facts // see [decision.Store]
	Arrived           decision.Arrivals
	Earlier           map[string][]decision.Version // the work that the authors have replaced, under any id
	Standings         map[string]decision.Standing  // see [decision.Store]
	Cells             map[string]decision.Cell      // see [decision.Store]
	UnreadLateColumns []string                      // see [manifest.Manifest]
	Terms             decision.Terms

	SupersededBy       map[string]string             // by id; see [students.Student]
	SecondRepositories map[string][]students.Student // see [students.SecondRepositories]
}

// A Rollback is a return to older files, with the submission that has them and the newest version that was seen.
type Rollback struct {
	manifest.Rollback
	Submission students.Student
	Newest     students.Version
}

// ClassOf returns what an output folder has stored about a run. The caller must add the summaries of the results.
func ClassOf(m manifest.Manifest, store decision.Store) ClassFacts {
	notices := Notices{
		Warnings: m.Warnings, Rescored: m.Rescored,
		Entries:           entriesWithoutEffect(m, store),
		Decisions:         m.Decisions(store),
		Rollbacks:         map[string]Rollback{},
		Standings:         store.Standings,
		Cells:             store.Cells,
		UnreadLateColumns: m.UnreadLateColumns,
		Sheets:            store.Sheets,
		Members:           map[string][]students.Member{},
		InSeveralSections: inThisShard(m, inSeveralSections(m)),
		Folder:            m.Folder,
		Refused:           store.Refused,
		Shown:             store.Shown,
		Arrived:           store.Arrived,
		Earlier:           earlierVersions(m, store),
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
		if r, found := m.Rollbacks[student.ID]; found {
			notices.Rollbacks[student.ID] = Rollback{r, student, m.Newest[student.ID].Version}
			notices.Entries = append(notices.Entries, r.Entry(student.ID))
		}
	}
	return ClassFacts{Roster: gapsOf(m, withoutResult), Notices: notices}
}

// gapsOf returns the roster's mismatches, except for the students who have no result in this folder, for example
// because another shard grades them. The folder that has the result lists them.
func gapsOf(m manifest.Manifest, withoutResult map[string]bool) *students.RosterGaps {
	if m.Roster == nil {
		return nil
	}
	roster, elsewhere := *m.Roster, func(p students.Person) bool { return withoutResult[p.ID] }
	roster.Unknown = slices.DeleteFunc(slices.Clone(roster.Unknown), elsewhere)
	roster.Missing = slices.DeleteFunc(slices.Clone(roster.Missing), elsewhere)
	roster.Several = inThisShard(m, roster.Several)
	roster.WithoutZero = slices.Clip(roster.WithoutZero)
	for _, gone := range m.Gone {
		roster.WithoutZero = append(roster.WithoutZero, students.Person{ID: cmp.Or(gone.Keys...)})
	}
	return &roster
}

// earlierVersions returns the value of [Notices.Earlier]. A submission that has left the folder is an earlier version
// of each one that has any of its authors now.
func earlierVersions(m manifest.Manifest, store decision.Store) map[string][]decision.Version {
	goneIDs := map[string][]string{}
	for _, gone := range m.Gone {
		for _, person := range gone.People() {
			goneIDs[person] = append(goneIDs[person], gone.ID)
		}
	}
	all := map[string][]decision.Version{}
	for _, student := range m.Submissions {
		ids := []string{student.ID}
		for _, person := range student.People() {
			ids = lists.AppendNew(ids, goneIDs[person]...)
		}
		for _, id := range ids {
			all[student.ID] = append(all[student.ID], store.Versions[id]...)
		}
		slices.SortStableFunc(all[student.ID], func(a, b decision.Version) int {
			return a.ReplacedAt.Compare(b.ReplacedAt)
		})
	}
	return all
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
	for _, id := range slices.Sorted(maps.Keys(store.Conflicts)) {
		if conflict := store.DescribeConflicts(id, m.Total); conflict != "" {
			entries = append(entries, decision.Entry{Kind: decision.KindConflict, ID: id, Detail: conflict})
		}
	}
	for _, student := range m.Submissions {
		entry := decision.Entry{ID: student.ID, Detail: store.Commands[student.ID].Adjustment.Program}
		switch {
		case m.IsPending(student.ID, entry.Detail):
			entry.Kind = decision.KindPendingProgram
			entry.NotDismissible = true
		case entry.Detail != "" && student.Choice == "":
			entry.Kind = decision.KindMissingProgram
		default:
			continue
		}
		entries = append(entries, entry)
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
