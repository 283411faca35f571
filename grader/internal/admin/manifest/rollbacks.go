package manifest

import (
	"slices"
	"time"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/journal"
)

// A Rollback records that a submission went back to files that later ones had replaced. Usually someone has graded an old
// download, but the student may also have handed in the old files again, so the instructor decides. It is stored because the
// journal cannot tell it from an undone choice of a program, which also changes the digest.
type Rollback struct {
	Files string    `json:"files"` // the digest of the files that are graded; the record ends when they change
	Newer string    `json:"newer"` // the digest of the files that had replaced the old ones
	Time  time.Time `json:"time"`  // of the run that found it
	// Reverted is set once a merge has kept the newer files.
	Reverted bool `json:"reverted,omitempty"`
}

func (r Rollback) entry(id string) decision.Entry {
	return decision.Entry{Kind: decision.KindRollback, ID: id, Detail: r.Time.Format(time.RFC3339Nano)}
}

func (m Run) rollbackEntries() []decision.Entry {
	var entries []decision.Entry
	for _, student := range m.Entries {
		r, found := m.Rollbacks[student.ID]
		if !found {
			continue
		}
		person, entry := student.Person(), r.entry(student.ID)
		person.Note = "the older files are graded; if that is wrong, run batch on the newest download"
		if r.Reverted {
			person.Note = "one of the merged folders went back to older files, and the newer ones are graded"
		}
		entry.Text = person.Label()
		entries = append(entries, entry)
	}
	return entries
}

// HasOpenRollback reports whether a student's older files are graded, and no decision has accepted that.
func (m Run) HasOpenRollback(id string, facts decision.Store) bool {
	r, found := m.Rollbacks[id]
	return found && !r.Reverted && !slices.Contains(m.Decisions(facts)[id].Evaluate().Settled, r.entry(id).Key())
}

// A Step describes the files of a submission from one run to the next, by their digests.
type Step struct {
	ID        string
	From, To  string // the last files that were graded, and the present ones
	SameFiles bool   // the last reports show the present files, perhaps with another digest
	Time      time.Time
}

// RollbackAfter returns the record that a submission has in the run after m, if any.
func (m Run) RollbackAfter(step Step, facts decision.Store, results *journal.Journal) (Rollback, bool) {
	last, found := m.Rollbacks[step.ID]
	if found && (last.Files == step.To || last.Files == step.From && step.SameFiles) {
		last.Files = step.To
		return last, true
	}
	next := Rollback{Files: step.To, Newer: step.From, Time: step.Time}
	switch {
	case m.HasOpenRollback(step.ID, facts): // going on to the newer files corrects the return
		next.Newer = last.Newer
	case step.SameFiles:
		return Rollback{}, false
	case found && !last.Reverted && last.Newer == step.To: // the accepted return has made these files the old ones
		return next, true
	}
	return next, results.Precedes(step.ID, step.To, next.Newer)
}
