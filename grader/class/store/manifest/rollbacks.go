package manifest

import (
	"slices"
	"time"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
)

// A Rollback records that a submission went back to older files, which newer ones had already replaced. Usually the instructor
// has graded an old download by mistake. But the student may also have handed in the old files again, so the rollback is listed
// for the instructor to decide.
//
// Rollbacks are stored in the manifest because they cannot be derived from the journal. There, undoing a choice of program
// looks the same, since it also brings back an earlier digest.
type Rollback struct {
	Files string    `json:"files"` // the digest of the graded files; the rollback is dropped when they change
	Newer string    `json:"newer"` // the digest of the files that had replaced the old ones
	Time  time.Time `json:"time"`  // the time of the run that found the rollback
	// Reverted is set if a merge has undone the rollback, by taking the newer files from another folder.
	Reverted bool `json:"reverted,omitempty"`
	// ByFileTime is set if a merge had replaced the files only because of their times; see [Manifest.LostByFileTime].
	ByFileTime bool `json:"by_file_time,omitempty"`
	// LostChoice is the id of another submission of the student, which the instructor had chosen in place of this one,
	// and which has left the folder.
	LostChoice string `json:"lost_choice,omitempty"`
}

// Entry returns the rollback's entry in the list "Needs your attention", without its message.
func (r Rollback) Entry(id string) decision.Entry {
	kind := decision.KindRollback
	if r.LostChoice != "" {
		kind = decision.KindLostChoice
	}
	return decision.Entry{Kind: kind, ID: id, Detail: r.Time.Format(time.RFC3339Nano), IsReverted: r.Reverted}
}

// HasOpenRollback reports whether a student's submission has gone back to older files, and the rollback has been neither
// reverted by a merge nor accepted by a decision.
func (m Manifest) HasOpenRollback(id string, store decision.Store) bool {
	_, found := m.Rollbacks[id]
	return found && m.isRollbackOpenDespite(id, m.Decisions(store)[id])
}

// isRollbackOpenDespite is like [Manifest.HasOpenRollback], but is given the student's decision.
func (m Manifest) isRollbackOpenDespite(id string, decided decision.Decision) bool {
	r, found := m.Rollbacks[id]
	return found && !r.Reverted && !slices.Contains(decided.Evaluate().Answered, r.Entry(id).Key())
}

// A FileChange describes how the files of a submission have changed from one run to the next. It is the input of
// [Manifest.RollbackAfter].
type FileChange struct {
	ID       string
	From, To string // the digests of the files that were last graded, and of the current files
	// SameFiles is set if the current files are those that the last reports showed. From and To may differ even then, because
	// the digest also depends on the release and on the chosen program.
	SameFiles bool
	Version   students.Version // of the current files
	Time      time.Time
}

// RollbackAfter returns the rollback to record for a submission in the run that follows m, and whether there is one. A rollback
// from m is carried over as long as the files stay the same. Otherwise there is a rollback if the version or the journal shows
// that the current files are older than those that they replace.
func (m Manifest) RollbackAfter(change FileChange, store decision.Store, results *journal.Journal) (Rollback, bool) {
	last, found := m.Rollbacks[change.ID]
	if last.LostChoice != "" { // [Manifest.RollbackFromChoice] carries that one over
		last, found = Rollback{}, false
	}
	newest := m.Newest[change.ID]
	order, isOrdered := change.Version.Compare(newest.Version)
	isNewest := order > 0 || isOrdered && newest.Files == change.To || change.Version.HasProgramOf(newest.Version)
	// Unlike a download, Moodle's web service is never out of date.
	isNewest = isNewest || change.Version.Moodle != "" && order == 0
	if isNewest && !last.Reverted {
		return Rollback{}, false
	}
	if last.Files == change.To || found && last.Files == change.From && change.SameFiles {
		last.Files = change.To
		return last, true
	}
	next := Rollback{Files: change.To, Newer: change.From, Time: change.Time}
	next.ByFileTime = m.LostByFileTime[change.ID] == change.To
	switch {
	case order < 0:
		next.Newer = newest.Files
		return next, true
		// The last run had an open rollback. Compare the current files with the newer files that were rolled back, so that grading
	// those again ends the rollback.
	case found && m.HasOpenRollback(change.ID, store):
		next.Newer = last.Newer
	case change.SameFiles:
		return Rollback{}, false
	// The instructor accepted the last rollback, so the files that it displaced now count as the old ones. Going back to them
	// is a new rollback.
	case !last.Reverted && last.Newer == change.To:
		return next, true
	}
	return next, results.Precedes(change.ID, change.To, next.Newer)
}

// RollbackFromChoice is like [Manifest.RollbackAfter] for a submission that counts again, because the one that the
// instructor had chosen in its place is not in the class any more. That one had the id chosen in the run m, or "".
func (m Manifest) RollbackFromChoice(
	change FileChange, chosen string, class students.Directory, store decision.Store,
) (Rollback, bool) {
	if last := m.Rollbacks[change.ID]; last.LostChoice != "" && !class.Has(last.LostChoice) {
		isUnchanged := last.Files == change.To || change.SameFiles
		last.Files = change.To
		return last, isUnchanged
	}
	next := Rollback{Files: change.To, Newer: store.Shown[chosen].Files, Time: change.Time, LostChoice: chosen}
	return next, next.Newer != "" && change.SameFiles && !class.Has(chosen)
}

// RollbackToNothing is like [Manifest.RollbackAfter] for a student who now has points, but no submission. There is a
// rollback if the student has lost files that were newer than those points. The student had the id lastID in
// the run m; see [Manifest.FormerID].
func (m Manifest) RollbackToNothing(change FileChange, lastID string, store decision.Store) (Rollback, bool) {
	if last := m.Rollbacks[change.ID]; last.Files == change.To {
		return last, true
	}
	lost := store.Shown[lastID].Files
	if lost == "" {
		return Rollback{}, false
	}
	decided := m.Decisions(store)[change.ID] // It has already moved to the student's new id.
	isOutdated := decided.Points != nil && decided.Seen.Files != lost
	next := Rollback{Files: change.To, Newer: lost, Time: change.Time}
	return next, isOutdated || m.isRollbackOpenDespite(lastID, decided)
}

// Seen is a version of a submission, with the digest of its files.
type Seen struct {
	Version students.Version `json:"version"`
	Files   string           `json:"files"`
}

// Later returns the later of two versions. If their order is not known, it returns next, unless that has no version.
func (s Seen) Later(next Seen) Seen {
	if order, _ := next.Version.Compare(s.Version); order < 0 || !next.Version.IsKnown() {
		return s
	}
	return next
}

// JoinNewest combines several values of [Manifest.Newest].
func JoinNewest(all ...map[string]Seen) map[string]Seen {
	joined := map[string]Seen{}
	for _, newest := range all {
		for id, seen := range newest {
			if later := joined[id].Later(seen); later != (Seen{}) {
				joined[id] = later
			}
		}
	}
	return joined
}
