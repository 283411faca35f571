package batch

import (
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
)

// lastChoices has what a batch needs to notice that a submission which the instructor had chosen is gone.
type lastChoices struct {
	chosen  map[string]string  // the [hold.Displaced] of the last run
	present students.Directory // the class of this run
}

func lastChoicesOf(s *session.Session) lastChoices {
	return lastChoices{hold.Displaced(s.Previous, s.Store), students.NewDirectory(collect.ToStored(s.Class))}
}

// recordRollback adds a submission to b.rollbacks if it has gone back to files that newer ones had replaced, which
// usually means that an old download is being graded. The argument content is the digest of the submission's present
// files.
func (b *batch) recordRollback(submission collect.Submission, content string) {
	s := b.session
	change := manifest.FileChange{
		ID: submission.ID, To: content, SameFiles: s.Store.Shown[submission.ID].Files == content, Time: s.Stamp.Time,
	}
	if submission.IsPlaceholder() {
		lastID := s.Previous.FormerID(submission.ID, collect.ToStored(s.Class))
		if r, found := s.Previous.RollbackToNothing(change, lastID, s.Store); found {
			b.rollbacks[submission.ID] = r
		}
		return
	}
	if !change.SameFiles && !b.isSelected(submission.ID) { // --only leaves the new files ungraded
		return
	}
	change.Version = submission.Version
	b.seen[submission.ID] = manifest.Seen{Version: submission.Version, Files: content}
	nothing, _ := collect.Submission{}.Digest() // the digest recorded for a student who has points but no submission
	for _, at := range s.Journal.History(submission.ID) {
		if !at.IsJudgeError && at.Key.Content != nothing {
			change.From = at.Key.Content
		}
	}
	if r, found := s.Previous.RollbackFromChoice(change, b.chosen[submission.ID], b.present, s.Store); found {
		b.rollbacks[submission.ID] = r
	} else if r, found := s.Previous.RollbackAfter(change, s.Store, s.Journal); found {
		b.rollbacks[submission.ID] = r
	}
}
