package class

import (
	"isrgrade/grader/class/manifest"
)

// recordRollback adds a submission to b.rollbacks if it has gone back to files that newer ones had replaced, which usually
// means that an old download is being graded. The argument content is the digest of the submission's present files.
func (b *batch) recordRollback(entry Entry, content string) {
	s := b.session
	change := manifest.FileChange{ID: entry.ID, To: content, SameFiles: s.facts.Shown[entry.ID].Files == content, Time: s.stamp.Time}
	if entry.isAbsent() {
		lastID := s.previous.FormerID(entry.ID, toStored(s.class))
		if r, found := s.previous.RollbackToNothing(change, lastID, s.facts); found {
			b.rollbacks[entry.ID] = r
		}
		return
	}
	if !change.SameFiles && !b.isSelected(entry.ID) { // --only leaves the new files ungraded
		return
	}
	change.Version = entry.version
	b.seen[entry.ID] = manifest.Seen{Version: entry.version, Files: content}
	nothing, _ := Entry{}.digest() // the digest recorded for a student who has points but no submission
	for _, at := range s.journal.History(entry.ID) {
		if !at.IsJudgeError && at.Key.Content != nothing {
			change.From = at.Key.Content
		}
	}
	if r, found := s.previous.RollbackAfter(change, s.facts, s.journal); found {
		b.rollbacks[entry.ID] = r
	}
}
