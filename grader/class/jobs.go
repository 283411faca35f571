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
	key     journal.Key
	members []Entry
	// At most one of these errors is set: refused if the submission is unsafe to read, or fault if
	// reading it failed.
	refused *archive.RefusedError
	fault   error
}

// jobs works out what this run has to do. It returns the jobs that must be graded, in id order, and the
// jobs that can reuse a stored result because the same program was already graded under another id or
// with other case weights.
func (s *session) jobs(ctx context.Context) (toGrade, reused []job, err error) {
	at := map[[sha256.Size]byte]int{}
	for _, entry := range s.entries {
		if ctx.Err() != nil {
			return nil, nil, ctx.Err()
		}
		one := s.job(entry)
		content := one.key.Content
		kept, err := s.keep(&one)
		if err = errors.Join(err, s.trackOverride(entry, content), s.trackSettings(entry, one.key)); err != nil {
			return nil, nil, err
		}
		s.keys[entry.ID] = one.key
		if kept || !s.wanted(entry.ID, one.key) {
			continue
		}
		sum := one.key.RunDigest()
		if _, graded := s.journal.ByKey[sum]; graded && !s.plan.Regrade {
			reused = append(reused, one)
			continue
		}
		if i, found := at[sum]; found && one.fault == nil {
			toGrade[i].members = append(toGrade[i].members, entry)
			continue
		}
		at[sum] = len(toGrade)
		toGrade = append(toGrade, one)
	}
	return toGrade, reused, s.checkKept()
}

// job returns the job for one submission. The job's key identifies everything that the result depends
// on. If the submission cannot be read, the key has a placeholder instead of the digest of its files.
func (s *session) job(entry Entry) job {
	one := job{key: s.key, members: []Entry{entry}}
	content, err := entry.digest()
	switch {
	case entry.isAbsent():
		one.key.Content, one.refused = content, &archive.RefusedError{What: "nothing was handed in", Remedy: "tell your instructor if that is wrong"}
	case err == nil:
		one.key.Content = content
	case errors.As(err, &one.refused):
		one.key.Content = intake.RefusalDigest(one.refused)
	default:
		// Unreadable submissions can share this placeholder: they get a judge error, which is never
		// reused.
		one.key.Content, one.fault = statefile.HexDigest("unreadable"), err
	}
	return one
}

// wanted reports whether a submission is to be graded in this run.
func (s *session) wanted(id string, key journal.Key) bool {
	return s.selected(id) && (s.plan.Regrade || !s.journal.Current(id, key))
}

// selected reports whether Plan.Only includes a submission.
func (s *session) selected(id string) bool {
	return len(s.plan.Only) == 0 || slices.Contains(s.plan.Only, id)
}

// hasResult reports whether a submission of this run has an up-to-date result, be it a judge error.
func (s *session) hasResult(id string) bool {
	at, found := s.journal.ByID[id]
	return found && at.Digest == s.keys[id].Digest()
}
