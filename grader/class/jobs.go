package class

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/intake/archive"
)

// job is one program to grade, with all submissions that are identical to it.
type job struct {
	key     journal.Key // digests of everything that the result depends on; Content is the digest of the submitted files
	entries []Entry
	// At most one of these errors is set: refused if the submission is unsafe to read, or readErr if
	// reading it failed.
	refused *archive.RefusedError
	readErr error
}

// planJobs works out what this run has to do. It returns the jobs that must be graded, in id order, and the
// jobs that can reuse a stored result because the same program was already graded under another id or
// with other case weights.
func (b *batch) planJobs(ctx context.Context) (toGrade, reused []job, err error) {
	s := b.session
	// jobIndex maps a job's Key.RunDigest to the job's index in toGrade, so that identical submissions share one job.
	jobIndex := map[[sha256.Size]byte]int{}
	own, err := b.hashClass(ctx)
	if err != nil {
		return nil, nil, err
	}
	for _, j := range own {
		if ctx.Err() != nil {
			return nil, nil, ctx.Err()
		}
		entry, content := j.entries[0], j.key.Content
		kept, err := b.keepOldResult(&j) // upgrading isrgrade must not change a grade
		if err = errors.Join(err, b.update.updateFilesDigest(entry, content, j.key.Content), b.update.recordEarlierScore(entry, j.key)); err != nil {
			return nil, nil, err
		}
		s.keys[entry.ID] = j.key
		b.recordRollback(entry, j.key.Content)
		if !s.journal.Had(entry.ID, j.key.Content) && b.isSelected(entry.ID) && !entry.isAbsent() {
			s.arrived[entry.ID] = b.downloadTime(entry)
		}
		if kept || !b.needsGrading(entry.ID, j.key) {
			continue
		}
		sum := j.key.RunDigest()
		if at, graded := s.journal.ByRunDigest[sum]; graded && !s.plan.Regrade && !b.hasOtherTools(at) {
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
	return toGrade, reused, b.checkKeptStages()
}

// hashClass returns a job for each submission of this run's shard. A shard also hashes the rest of the class, for b.contents.
func (b *batch) hashClass(ctx context.Context) (own []job, err error) {
	s := b.session
	b.contents = map[string]string{}
	for _, entry := range s.class {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		j := newJob(s.key, entry)
		if !s.plan.Shard.IsWhole() && j.readErr == nil {
			b.contents[entry.ID] = j.key.Content
		}
		if s.plan.Shard.Has(entry.ID) {
			own = append(own, j)
		}
	}
	return own, nil
}

// downloadTime estimates when a submission was downloaded: it returns the modification time of the submission's newest file,
// or of the archive that holds the class. [Merge] compares these times to find a student's newest submission. The time of the
// run would not do, because an old download may be graded after a newer one.
func (b *batch) downloadTime(entry Entry) time.Time {
	s := b.session
	if info, err := os.Stat(s.plan.Folder); err == nil && !info.IsDir() { // the class is an archive, and its files were only just unpacked
		return info.ModTime().UTC()
	}
	var newest time.Time
	for _, file := range entry.Files {
		// Errors are ignored here, because they are reported when the submission is graded.
		_ = filepath.WalkDir(file.Path, func(_ string, found fs.DirEntry, err error) error {
			if err != nil || found.IsDir() {
				return nil
			}
			if info, err := found.Info(); err == nil && info.ModTime().After(newest) && info.ModTime().Before(s.stamp.Time) {
				newest = info.ModTime().UTC()
			}
			return nil
		})
	}
	return cmp.Or(newest, s.stamp.Time)
}

// needsGrading reports whether a submission is to be graded in this run.
func (b *batch) needsGrading(id string, key journal.Key) bool {
	s := b.session
	return b.isSelected(id) && (s.plan.Regrade || !s.journal.IsCurrent(id, key) || b.hasOtherTools(s.journal.ByID[id]))
}

// isSelected reports whether the user asked to grade a submission. An empty Plan.Only selects all.
func (b *batch) isSelected(id string) bool {
	return len(b.session.plan.Only) == 0 || slices.Contains(b.session.plan.Only, id)
}
