package batch

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/internal/copies"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/result"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// slowJob is the time after which the user is told which submission the run is waiting for.
const slowJob = 15 * time.Second

// jobNews is a worker's message that a job has finished, or that it takes long.
type jobNews struct {
	job    job
	result result.Result
	isSlow bool
}

// runWorkers grades the jobs (one program each) with a pool of workers, and records each result as its job
// finishes. It stops early if ctx is canceled or a result cannot be recorded.
func (b *batch) runWorkers(ctx context.Context, jobs []job) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	queue := make(chan job, len(jobs))
	for _, j := range jobs {
		queue <- j
	}
	close(queue)
	results := make(chan jobNews)
	var running sync.WaitGroup
	workers := make([]*worker, max(1, min(b.plan.Jobs, len(jobs))))
	for i := range workers {
		workers[i] = &worker{plan: b.plan, versions: b.versions, runner: b.firstRunner}
		b.firstRunner = nil
		running.Go(func() { workers[i].work(ctx, queue, results) })
	}
	go func() { running.Wait(); close(results) }()
	var err error
	for done := range results {
		if done.isSlow {
			b.announceSlow(done.job.submissions[0])
			continue
		}
		if err == nil {
			err = b.recordJob(done.job, done.result)
		}
		if err != nil {
			cancel()
		}
	}
	for _, w := range workers {
		b.cleanupErrors = append(b.cleanupErrors, w.cleanupErrors...)
	}
	return errors.Join(err, ctx.Err())
}

func (b *batch) announceSlow(submission collect.Submission) {
	if tell := b.plan.Watch.Slow; tell != nil {
		tell(submission.Person())
	}
}

// reportIfSlow sends the news that a job is slow, unless stop is called in time. Nothing is sent after stop returns.
func reportIfSlow(j job, news chan<- jobNews) (stop func()) {
	sent := make(chan struct{})
	timer := time.AfterFunc(slowJob, func() {
		news <- jobNews{job: j, isSlow: true}
		close(sent)
	})
	return func() {
		if !timer.Stop() {
			<-sent
		}
	}
}

// worker grades jobs one after another in its own runner.
type worker struct {
	plan          Plan
	versions      journal.Versions
	runner        runner.Runner // nil until it is opened, and again after closeRunner
	cleanupErrors []error
}

func (w *worker) work(ctx context.Context, queue <-chan job, results chan<- jobNews) {
	defer w.closeRunner()
	for j := range queue {
		stop := reportIfSlow(j, results)
		r := w.grade(ctx, &j)
		stop()
		if ctx.Err() != nil {
			return
		}
		if r.Verdict == result.JudgeError { // the runner may be broken
			w.closeRunner()
		}
		results <- jobNews{job: j, result: r}
	}
}

func (w *worker) closeRunner() {
	if w.runner != nil {
		w.noteCleanup("close the confinement", w.runner.Close())
	}
	w.runner = nil
}

// noteCleanup saves a cleanup error for the end of the run.
func (w *worker) noteCleanup(what string, err error) {
	if err != nil {
		w.cleanupErrors = append(w.cleanupErrors, fmt.Errorf("%s: %w", what, err))
	}
}

// grade grades one job, and turns any error into a result. It adds the tools that were used to the job's key.
func (w *worker) grade(ctx context.Context, j *job) result.Result {
	grading := w.plan.Grading
	result, err := w.tryToGrade(ctx, j)
	name := j.submissions[0].Program
	var refused *archive.RefusedError
	var usage *toolchain.UsageError
	switch {
	case err == nil:
		return result
	case errors.As(err, &refused):
		return grading.Refused(name, refused.What, refused.Remedy)
	case errors.As(err, &usage): // omit the error's path, which names a temporary copy
		return grading.Faulty(name, fmt.Errorf("%s; %s", usage.What, usage.Remedy))
	default:
		return grading.Faulty(name, err) // a judge error
	}
}

func (w *worker) tryToGrade(ctx context.Context, j *job) (result.Result, error) {
	submission := j.submissions[0]
	if j.refused != nil {
		return result.Result{}, j.refused
	}
	if j.readErr != nil {
		return result.Result{}, j.readErr
	}
	if err := w.openRunner(ctx); err != nil {
		return result.Result{}, err
	}
	grading := w.plan.Grading
	grading.MissingIsZero = true // a submission without a program gets no points, instead of a judge error
	grading.NewRunner = func(ctx context.Context) (runner.Runner, error) {
		w.closeRunner()
		err := w.openRunner(ctx)
		return w.runner, err
	}
	var r result.Result
	err, cleanupErr := submission.WithUnpackedCopy(func(staged intake.Staged) (err error) {
		r, err = grading.GradeConfirmed(ctx, []runner.Runner{w.runner}, staged, "the submission", nil /* progress */)
		r.SourceSHA256 = copies.Digest(collect.CommentsOf, staged.PathsOf(r.GradedFile)...)
		if err == nil && r.Verdict != result.JudgeError {
			j.key.Versions = w.versions.Only(languagesUsed(staged, r))
		}
		return err
	})
	w.noteCleanup("remove the folder of "+submission.Program, cleanupErr)
	if err != nil {
		return result.Result{}, err
	}
	// j.key.Content is the digest from before grading.
	if content, err := submission.Digest(); err != nil || content != j.key.Content {
		return result.Result{}, errors.Join(collect.ErrChanged, err)
	}
	return r, nil
}

func (w *worker) openRunner(ctx context.Context) error {
	if w.runner != nil {
		return nil
	}
	opened, err := w.plan.Open(ctx)
	if err != nil {
		return fmt.Errorf("set up the confinement: %w", err)
	}
	w.runner = opened
	return nil
}
