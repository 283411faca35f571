// Package combine computes what an output folder should hold after other output folders are merged into it. These are
// either the shards of a class, or copies of a folder with the whole class. The package writes nothing; the caller
// copies the results and stores the outcome.
package combine

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake/downloadname"
)

// A Target is the output folder into which the others are merged, as it was before the merge.
type Target struct {
	Source      *Source
	Missing     folder.MissingFunc
	Interrupted bool           // whether the folder's last run is unfinished
	Stamp       decision.Stamp // the time and user for the records that the merge adds to the decision log
}

// A Merger accumulates the outcome of a merge. It starts with the state of the target folder, and [Merger.Add] merges
// other folders into that state. Its maps are indexed by student id.
type Merger struct {
	Run      manifest.Manifest
	Store    decision.Store
	Settings *Source           // the folder from which Run takes its settings, cases and roster
	Arrived  decision.Arrivals // when the files that count were downloaded
	// Kept and Taken are lines for the user. Kept describes the settings and submissions for which the target's version
	// was kept instead of another folder's. Taken describes the decisions that the merge has changed.
	Kept, Taken []string

	own     Target
	holders map[string]*Source // the folder whose result counts for each student; no key means the target
	added   []*Source

	lostByFileTime map[string]string // see [manifest.Manifest.LostByFileTime]
}

// Into returns a Merger that starts with the state of the target folder.
func Into(own Target) *Merger {
	return &Merger{
		Run: own.Source.Run, Store: own.Source.Store, Settings: own.Source, own: own,
		Arrived: decision.Arrivals{}, holders: map[string]*Source{},
		lostByFileTime: map[string]string{},
	}
}

// Add merges one set of shards, or one folder with the whole class, into m.Run and m.Facts.
func (m *Merger) Add(class FolderSet) error {
	theirs, ours := class.run(), m.Run
	if err := ours.CheckMoodle(m.own.Source.Path, theirs.Moodle); err != nil {
		return err
	}
	if err := cmp.Or(m.checkIDs(class)); err != nil {
		return err
	}
	m.addResults(class, theirs)
	order := downloadname.IDOrder()
	slices.SortStableFunc(m.Run.Submissions, func(a, b students.Student) int { return order(a.ID, b.ID) })
	m.Run.Shard = manifest.Shard{}
	m.Run.Moodle = cmp.Or(ours.Moodle, theirs.Moodle)
	m.Run.Date = max(ours.Date, theirs.Date)
	m.Run.Gone = manifest.MergeGone(m.Run.Submissions, ours.Gone, theirs.Gone)
	m.addDecisions(class)
	for _, source := range class {
		m.Store.Sheets = m.Store.Joined(source.Store.Sheets)
	}
	m.added = append(m.added, class...)
	return nil
}

// allStudents returns the submissions, and the students of the roster who have none.
func (m *Merger) allStudents() []students.Student {
	handedIn := slices.DeleteFunc(slices.Clone(m.Run.Submissions), students.Student.IsAbsent)
	return append(handedIn, m.own.Missing(folder.Folder(m.Settings.Path), m.Run.Roster)...)
}

// addDecisions merges the decision logs of the folders in class into m.Store.
func (m *Merger) addDecisions(class FolderSet) {
	present, isNew := m.Store.Rows.WithKeys(m.allStudents()), len(m.Store.Shown) == 0
	m.Store.UpdateIDs(present, m.own.Stamp)
	before := m.Store.Clone()
	for _, source := range class {
		m.Store.MergeCommands(source.decisions(m.Run.Total), present, m.own.Stamp)
	}
	known := m.Run.Directory(m.Store)
	for _, id := range decision.IDs(before.State, m.Store.State) {
		was, now := before.Describe(id, m.Run.Total), m.Store.Describe(id, m.Run.Total)
		if was != now && !isNew {
			change := cmp.Or(was, "no decision") + " -> " + cmp.Or(now, "no decision")
			m.Taken = append(m.Taken, known.Person(id, change).Label())
		}
	}
}

// checkIDs refuses folders in which an id stands for another submission. New folders do not know the permanent ids.
func (m *Merger) checkIDs(class FolderSet) error {
	ours := byID(slices.Concat(m.Run.Gone, m.Run.Submissions))
	for _, theirs := range class[0].Run.Submissions {
		own := ours[theirs.ID]
		if own.Stem() != theirs.Stem() && !own.IsAbsent() && own.HasIDFromName() && theirs.HasIDFromName() {
			return refusal.New("run batch with -o "+m.own.Source.Path+" instead",
				"the id %q stands for %q, but in %s for %q", own.ID, own.Program, class.name(), theirs.Program)
		}
	}
	return nil
}
