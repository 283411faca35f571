package class

import (
	"isrgrade/grader/internal/admin/manifest"
)

// recordRollback notes whether a submission, whose digest is now content, has gone back to files that were replaced.
func (b *batch) recordRollback(entry Entry, content string) {
	s := b.session
	step := manifest.Step{ID: entry.ID, To: content, SameFiles: s.facts.Shown[entry.ID].Files == content, Time: s.stamp.Time}
	if entry.isAbsent() || !step.SameFiles && !b.isSelected(entry.ID) { // these files are not graded
		return
	}
	nothing, _ := Entry{}.digest() // that of a student who only has points
	for _, at := range s.journal.History(entry.ID) {
		if !at.IsJudgeError && at.Key.Content != nothing {
			step.From = at.Key.Content
		}
	}
	if r, found := s.previous.RollbackAfter(step, s.facts, s.journal); found {
		b.rollbacks[entry.ID] = r
	}
}
