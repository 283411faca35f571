package class

import (
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/store/manifest"
)

// lastChoices has what a batch needs to notice that a submission which the instructor had chosen is gone.
type lastChoices struct {
	chosen  map[string]string  // the [attention.Displaced] of the last run
	present students.Directory // the class of this run
}

func (s *session) lastChoices() lastChoices {
	return lastChoices{attention.Displaced(s.previous, s.store), students.NewDirectory(toStored(s.class))}
}

// recordRollback adds a submission to b.rollbacks if it has gone back to files that newer ones had replaced, which usually
// means that an old download is being graded. The argument content is the digest of the submission's present files.
func (b *batch) recordRollback(submission Submission, content string) {
	s := b.session
	change := manifest.FileChange{
		ID: submission.ID, To: content, SameFiles: s.store.Shown[submission.ID].Files == content, Time: s.stamp.Time,
	}
	if submission.isAbsent() {
		lastID := s.previous.FormerID(submission.ID, toStored(s.class))
		if r, found := s.previous.RollbackToNothing(change, lastID, s.store); found {
			b.rollbacks[submission.ID] = r
		}
		return
	}
	if !change.SameFiles && !b.isSelected(submission.ID) { // --only leaves the new files ungraded
		return
	}
	change.Version = submission.Version
	b.seen[submission.ID] = manifest.Seen{Version: submission.Version, Files: content}
	nothing, _ := Submission{}.digest() // the digest recorded for a student who has points but no submission
	for _, at := range s.journal.History(submission.ID) {
		if !at.IsJudgeError && at.Key.Content != nothing {
			change.From = at.Key.Content
		}
	}
	if r, found := s.previous.RollbackFromChoice(change, b.chosen[submission.ID], b.present, s.store); found {
		b.rollbacks[submission.ID] = r
	} else if r, found := s.previous.RollbackAfter(change, s.store, s.journal); found {
		b.rollbacks[submission.ID] = r
	}
}
