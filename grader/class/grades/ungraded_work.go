package grades

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
	"isrgrade/internal/osfile"
)

// A batch that is never started leaves no trace in the output folder. Before a sheet is filled or verified, the folder
// of submissions is therefore compared with what the last run saw there.

// FindUngraded looks for submissions that have arrived or changed since the last run, and checks whether those of
// refused batches are still there, for [Grades.Class]. It skips the paths in except, which are the instructor's own
// files. It finds nothing in a folder or archive that is gone, or is closed to this user.
func (b *Grades) FindUngraded(except []string) error {
	except = b.ownFiles(except)
	b.Store.Refused = session.StillWaiting(b.Store.Refused, b.Store.Shown, except)
	b.Notices.Refused = b.Store.Refused
	found, remove, err := collect.FindIn(b.Run.Folder, except)
	defer remove()
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("cannot tell whether %s has work that is not graded: %w", b.Run.Folder, err)
	}
	b.NewWork = b.ungradedAmong(found.Submissions, b.Run.Folder)
	roster := session.LoadState(b.out).StoredRoster()
	if gaps := collect.AddTextSubmissions(found.TextSubmissions, roster, nil); gaps != nil {
		b.typedNow = gaps.Missing
	}
	return nil
}

// ownFiles returns the instructor's files that the output folder knows of, and the given ones.
func (b Grades) ownFiles(others []string) []string {
	return append(slices.Clip(others), b.out, b.Run.Config.Path, session.LoadState(b.out).RosterFile())
}

// ungradedWork returns the work that holds its authors.
func (b Grades) ungradedWork() []decision.Work {
	all := slices.DeleteFunc(slices.Concat(b.NewWork, b.Store.Refused), func(w decision.Work) bool {
		return slices.ContainsFunc(b.Store.Refused, func(refused decision.Work) bool {
			return refused.IsOtherExercise && refused.Digest == w.Digest
		})
	})
	isListed := map[[2]string]bool{} // a refused batch may have read the last folder too
	return slices.DeleteFunc(all, func(w decision.Work) bool {
		key := [2]string{w.Folder, w.Author.Program}
		wasListed := isListed[key]
		isListed[key] = true
		return wasListed
	})
}

// ungradedAmong returns those submissions of a folder or archive that are new to the output folder.
func (b Grades) ungradedAmong(submissions []collect.Submission, folder string) (ungraded []decision.Work) {
	state := session.LoadState(b.out)
	state.AssignIDs(submissions)
	roster := state.StoredRoster()
	_ = state.LinkDownload(submissions, roster) // what cannot be linked counts as new
	if roster != nil {
		roster.Join(submissions)
	}
	present := students.NewDirectory(session.Scope{Roster: roster}.OfRun(b.Run).CurrentStudents())
	graded := students.NewDirectory(b.Run.Submissions)
	isLacking := func(s students.Student) bool { return !s.IsAbsent() && collect.IndexOfID(submissions, s.ID) < 0 }
	isWithClass := folder == b.Run.Folder || !slices.ContainsFunc(b.Run.Submissions, isLacking)
	for _, submission := range submissions {
		last, _ := graded.Find(submission.ID)
		submission.Choice = last.Choice
		if digest, isUngraded := b.digestIfUngraded(submission, last); isUngraded {
			author := collect.ToStored([]collect.Submission{submission})[0]
			ungraded = append(ungraded, decision.Work{
				Author: author, Digest: digest, Folder: folder, Out: osfile.RealPath(b.out), IsWithClass: isWithClass,
				IDs: roster.Listed().AuthorIDs(author, present),
			})
		}
	}
	return ungraded
}

// digestIfUngraded returns the digest of a submission's files, and reports whether they are new to the output folder.
// The argument last is the submission with the same id in the last run, or the zero value.
func (b Grades) digestIfUngraded(
	submission collect.Submission, last students.Student,
) (digest string, isUngraded bool) {
	now := submission.Content()
	if last.IsAbsent() {
		return now.Digest, true
	}
	graded := b.Store.Shown[submission.ID].Files
	at := slices.IndexFunc(b.Results, func(r assessment.Assessment) bool { return r.ID == submission.ID })
	if at < 0 || graded == "" || now.ReadErr != nil { // there is nothing to compare
		return "", false
	}
	// A clone can fetch new work without a change to its files.
	for _, commit := range submission.Version.LaterCommits() {
		if !slices.Contains(last.Version.LaterCommits(), commit) {
			return now.Digest + " " + commit, true
		}
	}
	// The reports already list the files that a run with --only, or a merge, has seen and left ungraded.
	known := []string{graded, last.SupersededBy, b.Run.LostByFileTime[submission.ID]}
	return now.Digest,
		!slices.Contains(known, now.Digest) && !submission.MatchesOldDigest(graded, b.Results[at])
}
