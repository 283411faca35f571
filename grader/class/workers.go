package class

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/sources"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// The workers type grades the jobs of a run concurrently. A job is one program to grade.
type workers struct {
	plan Plan
	// first is a runner that is already open. The first worker uses it instead of opening another.
	first runner.Runner
	// left collects the workers' cleanup errors. It is complete when the work method returns.
	left []error
}

type finishedJob struct {
	job    job
	result grader.Result
}

// work grades the jobs and passes each result to the callback done as the job finishes. The calls are never
// concurrent. Grading stops early if ctx is canceled or the callback returns an error.
func (w *workers) work(ctx context.Context, jobs []job, done func(job, grader.Result) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	queue := make(chan job, len(jobs))
	for _, one := range jobs {
		queue <- one
	}
	close(queue)
	results := make(chan finishedJob)
	var running sync.WaitGroup
	all := make([]*worker, max(1, min(w.plan.Jobs, len(jobs))))
	for i := range all {
		all[i] = &worker{plan: w.plan}
		if i == 0 {
			all[i].runner = w.first
		}
		running.Go(func() { all[i].work(ctx, queue, results) })
	}
	go func() { running.Wait(); close(results) }()
	var failed error
	for one := range results {
		if failed == nil {
			failed = done(one.job, one.result)
		}
		if failed != nil {
			cancel()
		}
	}
	for _, one := range all {
		w.left = append(w.left, one.left...)
	}
	return errors.Join(failed, ctx.Err())
}

// worker grades jobs one after another in its own runner.
type worker struct {
	plan   Plan
	runner runner.Runner // nil until it is opened, and again after drop
	left   []error       // cleanup errors
}

func (w *worker) work(ctx context.Context, queue <-chan job, results chan<- finishedJob) {
	defer w.drop()
	for one := range queue {
		result, err := w.grade(ctx, one)
		if err != nil { // ctx was canceled
			return
		}
		results <- finishedJob{one, result}
	}
}

// drop closes the runner.
func (w *worker) drop() {
	if w.runner != nil {
		w.cleaned("close the confinement", w.runner.Close())
	}
	w.runner = nil
}

// cleaned saves a cleanup error for the end of the run.
func (w *worker) cleaned(what string, err error) {
	if err != nil {
		w.left = append(w.left, fmt.Errorf("%s: %w", what, err))
	}
}

// grade grades one job. It always returns a result, and returns an error only if ctx is canceled. A
// judge error (a failure of the grader itself) may mean that the runner is broken, so grade then
// retries once with a new runner.
func (w *worker) grade(ctx context.Context, one job) (grader.Result, error) {
	result := w.attempt(ctx, one)
	if result.Verdict == grader.JudgeError && ctx.Err() == nil && one.fault == nil {
		w.drop()
		result = w.attempt(ctx, one)
	}
	return result, ctx.Err()
}

func (w *worker) attempt(ctx context.Context, one job) grader.Result {
	grading := w.plan.Grading
	result, err := w.tryToGrade(ctx, one)
	name := one.members[0].Program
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
		return grading.Faulty(name, err)
	}
}

func (w *worker) tryToGrade(ctx context.Context, one job) (grader.Result, error) {
	entry := one.members[0]
	if one.refused != nil {
		return grader.Result{}, one.refused
	}
	if one.fault != nil {
		return grader.Result{}, one.fault
	}
	if err := w.open(ctx); err != nil {
		return grader.Result{}, err
	}
	grading := w.plan.Grading
	grading.MissingIsZero = true
	var result grader.Result
	err, uncleaned := entry.withStaged(func(staged intake.Staged) (err error) {
		result, err = grading.GradeConfirmed(ctx, []runner.Runner{w.runner}, staged, "the submission", nil)
		result.SourceSHA256 = sources.Digest(staged.PartOf(result.GradedFile).Path)
		return err
	})
	w.cleaned("remove the folder of "+entry.Program, uncleaned)
	if err != nil {
		return grader.Result{}, err
	}
	if content, err := entry.digest(); err != nil || content != one.key.Content {
		return grader.Result{}, errors.Join(errChanged, err)
	}
	return result, nil
}

func (w *worker) open(ctx context.Context) error {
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
