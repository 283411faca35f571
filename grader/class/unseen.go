package class

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/gradebook"
	"isrgrade/grader/class/journal"
	"isrgrade/grader/class/students"
)

// A batch that is refused, or never started, leaves no trace in the output folder. Before a sheet is filled or
// verified, the folder of submissions is therefore compared with what the last run saw there.

// FindUnseen looks for submissions that have arrived or changed since the last run, for [Grades.SheetOptions]. It
// skips the paths in except, which are the instructor's own files. It finds nothing if the folder or archive is gone,
// or is closed to this user.
func (b *Grades) FindUnseen(except []string) error {
	memory := Recall(b.out)
	except = append(slices.Clip(except), b.out, b.run.Config.Path, memory.RosterFile())
	found, remove, err := findIn(b.run.Folder, except)
	defer remove()
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("cannot tell whether %s has work that is not graded: %w", b.run.Folder, err)
	}
	memory.AssignIDs(found.Submissions)
	roster := memory.storedRoster()
	if roster != nil {
		roster.Join(found.Submissions)
	}
	for _, submission := range found.Submissions {
		if digest, isUnseen := b.digestIfUnseen(submission); isUnseen {
			b.unseen = append(b.unseen, gradebook.Unseen{Author: submission.Student, Digest: digest})
		}
	}
	if gaps := TellTyped(found.Typed, roster, nil); gaps != nil {
		b.typedNow = gaps.Missing
	}
	return nil
}

// findIn finds the submissions in a folder or an archive. The function remove is never nil.
func findIn(path string, except []string) (found Listing, remove func(), err error) {
	info, err := os.Stat(path)
	if err != nil {
		return Listing{}, func() {}, err
	}
	if !info.IsDir() {
		return FindInArchive(path)
	}
	found, err = Find(path, except)
	return found, found.Remove, err
}

// digestIfUnseen returns the digest of a submission's files, and reports whether they are new to the output folder.
func (b *Grades) digestIfUnseen(submission Submission) (digest string, isUnseen bool) {
	var last students.Student
	if at := students.Index(b.run.Submissions, submission.ID); at >= 0 {
		last = b.run.Submissions[at]
	}
	submission.Choice = last.Choice
	now := newJob(journal.Key{}, submission)
	if last.IsAbsent() {
		return now.key.Content, true
	}
	graded := b.store.Shown[submission.ID].Files
	at := slices.IndexFunc(b.Results, func(r assessment.Assessment) bool { return r.ID == submission.ID })
	if at < 0 || graded == "" || now.readErr != nil { // there is nothing to compare
		return "", false
	}
	// The reports already list the files that a run with --only, or a merge, has seen and left ungraded.
	known := []string{graded, last.SupersededBy, b.run.LostByFileTime[submission.ID]}
	return now.key.Content,
		!slices.Contains(known, now.key.Content) && !submission.matchesOldDigest(graded, b.Results[at])
}
