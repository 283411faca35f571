package batch

import (
	"cmp"
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/internal/intake/archive"
)

// job is one program to grade, with all submissions that are identical to it.
type job struct {
	// key has the digests of everything that the result depends on. Its Content is the digest of the submitted files.
	key         journal.Key
	submissions []collect.Submission
	// At most one of these errors is set: refused if the submission is unsafe to read, or readErr if
	// reading it failed.
	refused *archive.RefusedError
	readErr error
}

// planJobs hashes the submissions, sets b.work, and returns a job for each of its tasks.
func (b *batch) planJobs(ctx context.Context) ([]job, error) {
	s := b.session
	jobs, err := b.hashClass(ctx)
	if err != nil {
		return nil, err
	}
	candidates := make([]candidate, len(jobs))
	for i, j := range jobs {
		candidates[i], err = b.candidateOf(j)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
	}
	settings := workSettings{key: s.Key, regrade: b.plan.Regrade, tools: b.versions, lastTools: s.Previous.Versions}
	settings.outdated = b.outdated
	b.work = planWork(candidates, settings)
	if id := b.work.mixedStagesID; id != "" {
		const problem = "%s holds results of another build of isrgrade, such as that of %q, " +
			"whose stages or points differ from this run's"
		const remedy = "repeat the flags of the run that made them, " +
			"or grade the whole class again with --regrade and without --only"
		return nil, refusal.New(remedy, problem, s.Scope.Out, id)
	}
	return jobs, nil
}

// candidateOf looks a submission up in the journal.
func (b *batch) candidateOf(j job) (candidate, error) {
	s := b.session
	submission := j.submissions[0]
	c := candidate{id: submission.ID, content: j.key.Content, isSelected: b.isSelected(submission.ID)}
	if twin, found := s.Journal.ByRunDigest[j.key.RunDigest()]; found {
		c.twin = &twin.Key
	}
	at, found := s.Journal.ByID[submission.ID]
	if !found || at.IsJudgeError {
		return c, nil
	}
	c.last = &at.Key
	if at.Key.Grader == s.Key.Grader { // the key alone decides, which saves reading the result
		return c, nil
	}
	last, err := b.update.LastResult(submission, c.content)
	if err != nil {
		return c, err
	}
	c.hasSameFiles = last.SameContent
	c.hasSameStages = s.Scope.Grading.Suite.HasStages(last.Result.Stages)
	return c, nil
}

// noteChanges records the key that a submission's result must have, and how that differs from the last run.
func (b *batch) noteChanges(j job, key journal.Key) error {
	s := b.session
	submission := j.submissions[0]
	if err := b.update.UpdateFilesDigest(submission, j.key.Content, key.Content); err != nil {
		return err
	}
	if err := b.update.RecordEarlierScore(submission, key); err != nil {
		return err
	}
	s.Keys[submission.ID] = key
	b.recordRollback(submission, key.Content)
	if !s.Journal.Had(submission.ID, key.Content) && b.isSelected(submission.ID) && !submission.IsPlaceholder() {
		s.Arrived[submission.ID] = b.downloadTime(submission)
	}
	return nil
}

// jobsToExecute returns the jobs whose programs must run. Identical submissions share one job.
func jobsToExecute(jobs []job, tasks []task) (shared []job) {
	indexByContent := map[string]int{}
	for i, j := range jobs {
		if tasks[i].action != execute {
			continue
		}
		if at, found := indexByContent[j.key.Content]; found && j.readErr == nil {
			shared[at].submissions = append(shared[at].submissions, j.submissions...)
			continue
		}
		indexByContent[j.key.Content] = len(shared)
		shared = append(shared, j)
	}
	return shared
}

// hashClass returns a job for each submission of this run's shard. A shard also hashes the rest of the class, for b.contents.
func (b *batch) hashClass(ctx context.Context) (own []job, err error) {
	s := b.session
	b.contents = map[string]string{}
	for _, submission := range s.Class {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		j := newJob(s.Key, submission)
		if !s.Scope.Shard.IsWhole() && j.readErr == nil {
			b.contents[submission.ID] = j.key.Content
		}
		if s.Scope.Shard.Has(submission.ID) {
			own = append(own, j)
		}
	}
	return own, nil
}

// downloadTime estimates when a submission was downloaded: it returns the modification time of the submission's newest file,
// or of the archive that holds the class. merge.Run compares these times to find a student's newest submission. The
// time of the run would not do, because an old download may be graded after a newer one.
func (b *batch) downloadTime(submission collect.Submission) time.Time {
	s := b.session
	// The class is an archive, and its files were only just unpacked.
	if info, err := os.Stat(s.Scope.Folder); err == nil && !info.IsDir() {
		return info.ModTime().UTC()
	}
	var newest time.Time
	for _, file := range submission.Files {
		// Errors are ignored here, because they are reported when the submission is graded.
		_ = filepath.WalkDir(file.Path, func(_ string, found fs.DirEntry, err error) error {
			if err != nil || found.IsDir() {
				return nil
			}
			info, err := found.Info()
			if err == nil && info.ModTime().After(newest) && info.ModTime().Before(s.Stamp.Time) {
				newest = info.ModTime().UTC()
			}
			return nil
		})
	}
	return cmp.Or(newest, s.Stamp.Time)
}

// isSelected reports whether the user asked to grade a submission. An empty Plan.Only selects all.
func (b *batch) isSelected(id string) bool {
	scope := b.session.Scope
	return (len(scope.Only) == 0 || slices.Contains(scope.Only, id)) && !slices.Contains(scope.Unavailable, id)
}

func newJob(settings journal.Key, submission collect.Submission) job {
	content := submission.Content()
	settings.Content = content.Digest
	return job{
		key: settings, submissions: []collect.Submission{submission},
		refused: content.Refused, readErr: content.ReadErr,
	}
}
