package class

import (
	"context"
	"crypto/sha256"
	"errors"
	"slices"

	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/statefile"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
)

// job is one program to grade, with all submissions that are identical to it.
type job struct {
	key     journal.Key // digests of everything that the result depends on; Content is that of the files
	entries []Entry
	// At most one of these errors is set: refused if the submission is unsafe to read, or readErr if
	// reading it failed.
	refused *archive.RefusedError
	readErr error
}

// planJobs works out what this run has to do. It returns the jobs that must be graded, in id order, and the
// jobs that can reuse a stored result because the same program was already graded under another id or
// with other case weights.
func (s *session) planJobs(ctx context.Context) (toGrade, reused []job, err error) {
	jobIndex := map[[sha256.Size]byte]int{} // indices in toGrade, by the digest of the key without the case weights
	for _, entry := range s.entries {
		if ctx.Err() != nil {
			return nil, nil, ctx.Err()
		}
		j := s.newJob(entry)
		content := j.key.Content
		kept, err := s.keepOldResult(&j) // upgrading isrgrade must not change a grade
		if err = errors.Join(err, s.renameFiles(entry, content, j.key.Content), s.recordEarlierScore(entry, j.key)); err != nil {
			return nil, nil, err
		}
		s.keys[entry.ID] = j.key
		if kept || !s.needsGrading(entry.ID, j.key) {
			continue
		}
		sum := j.key.RunDigest()
		if _, graded := s.journal.ByRunDigest[sum]; graded && !s.plan.Regrade {
			reused = append(reused, j)
			continue
		}
		if i, found := jobIndex[sum]; found && j.readErr == nil {
			toGrade[i].entries = append(toGrade[i].entries, entry)
			continue
		}
		jobIndex[sum] = len(toGrade)
		toGrade = append(toGrade, j)
	}
	return toGrade, reused, s.checkKeptStages()
}

// newJob returns the job for one submission. If the submission cannot be read, the key has a placeholder
// instead of the digest of its files.
func (s *session) newJob(entry Entry) job {
	j := job{key: s.key, entries: []Entry{entry}}
	content, err := entry.digest()
	switch {
	case entry.isAbsent(): // a student without a submission, whose points the instructor sets
		j.key.Content, j.refused = content, nothingHandedIn()
	case err == nil:
		j.key.Content = content
	case errors.As(err, &j.refused):
		j.key.Content = intake.RefusalDigest(j.refused)
	default:
		// Unreadable submissions can share this placeholder: they get a judge error, which is never
		// reused.
		j.key.Content, j.readErr = statefile.HexDigest("unreadable"), err
	}
	return j
}

// needsGrading reports whether a submission is to be graded in this run.
func (s *session) needsGrading(id string, key journal.Key) bool {
	return s.isSelected(id) && (s.plan.Regrade || !s.journal.IsCurrent(id, key))
}

// isSelected reports whether the user asked to grade a submission. An empty Plan.Only selects all.
func (s *session) isSelected(id string) bool {
	return len(s.plan.Only) == 0 || slices.Contains(s.plan.Only, id)
}

// hasResult reports whether a submission of this run has an up-to-date result in the journal (the file of
// stored results), even a judge error.
func (s *session) hasResult(id string) bool {
	at, found := s.journal.ByID[id]
	return found && at.KeyDigest == s.keys[id].Digest()
}

// isGraded is like hasResult, but a judge error (a failure of the grader itself) does not count.
func (s *session) isGraded(id string) bool { return s.journal.IsCurrent(id, s.keys[id]) }
