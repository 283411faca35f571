package class

import (
	"context"
	"crypto/sha256"
	"errors"
	"slices"

	"isrgrade/grader/internal/archive"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/journal"
	"isrgrade/grader/internal/statefile"
)

// job is one program to grade, with all submissions that are identical to it.
type job struct {
	key     journal.Key
	members []Entry
	// refused is set if the submission is unsafe to read, and fault if reading it failed.
	refused *archive.RefusedError
	fault   error
}

// jobs returns the shard's programs to grade, in id order, and those that can reuse a result
// recorded under another id or with other weights.
func (s *session) jobs(ctx context.Context) (toGrade, reused []job, err error) {
	at := map[[sha256.Size]byte]int{}
	for _, entry := range s.entries {
		if ctx.Err() != nil {
			return nil, nil, ctx.Err()
		}
		one := s.job(entry)
		kept, err := s.keep(&one)
		if err != nil {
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

// job computes the key of a submission. An unreadable one gets a placeholder for its content.
func (s *session) job(entry Entry) job {
	one := job{key: s.key, members: []Entry{entry}}
	content, err := entry.digest()
	switch {
	case err == nil:
		one.key.Content = content
	case errors.As(err, &one.refused):
		one.key.Content = intake.RefusalDigest(one.refused)
	default:
		one.key.Content, one.fault = statefile.HexDigest("unreadable"), err // a judge error is never reused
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
