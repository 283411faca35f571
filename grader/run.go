package grader

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/driver"
	"isrgrade/runner"
)

// Program is a built submission, ready to run.
type Program struct {
	Name     string // as the user named it
	SHA256   string // the hex SHA-256 of the submitted files
	Language string
	Spec     runner.Spec
	Folder   string // the source folder, which is read to confirm some hints; may be empty
	// Launch describes how the program is started; copy it from toolchain.Prepared. Options.Warm has no
	// effect without it.
	Launch driver.Launch `json:"-"`
}

// Options controls how a program is run and its output compared.
type Options struct {
	Limits   runner.Limits
	Strict   bool // require the exact output format, even in line ends and blanks
	FailFast bool // stop at the first case that fails
	// MostTimeouts stops grading after this many timeouts; 0 means no limit. Skipped cases get no
	// points.
	MostTimeouts int
	// StageByStage runs the stages in order, and skips the rest once two have failed completely and no
	// known mistake explains the output. Skipped cases get no points.
	StageByStage bool
	// Tell, if not nil, is called with a short description of each phase.
	Tell func(doing string) `json:"-"`
	// Scored, if not nil, receives the result of a failing program as soon as the cases have run, before
	// the diagnosis. It may be called again, with other points if the program had to be graded again.
	Scored func(Result) `json:"-"`
	// HopelessAfter stops grading if this many cases have run and all timed out; 0 means no limit.
	HopelessAfter int
	// ExperimentRuns and ExperimentTime limit the extra runs that diagnose a failed program; 0 means
	// 400 runs and five minutes. The findings depend on timing only if ExperimentTime is reached
	// first, which sets Result.EndedByClock.
	ExperimentRuns int
	ExperimentTime time.Duration
	// EvidenceForAll keeps the evidence of every failed case, not only of the
	// first of each kind.
	EvidenceForAll bool
	// ScoreOnly skips the diagnosis of a program that fails a case.
	ScoreOnly bool `json:"-"`
	// Local marks the program as the user's own, so hints may name files on this machine.
	Local bool `json:"-"`
	// Warm, if not nil, is an additional runner for warm runs, in which one Python interpreter or JVM is
	// kept running for all cases. Warm runs are faster, but a program could forge their outcomes, so use
	// them only for feedback and never for a grade.
	Warm runner.Runner `json:"-"`
	// OpenWarm, if not nil, opens further runners for warm runs. Grade uses at most as many warm runners as
	// it was given ordinary ones, and closes those that it opened.
	OpenWarm func() (runner.Runner, error) `json:"-"`

	// skipDebugPrints removes the debug prints from each run. Only the diagnosis sets it.
	skipDebugPrints bool
}

func (o Options) tell(doing string) {
	if o.Tell != nil {
		o.Tell(doing)
	}
}

// runCase runs one case. It returns an error only if ctx ends; judge errors are recorded in the run.
func runCase(ctx context.Context, on runner.Runner, program Program, one trial.Case, options Options) (trial.Run, error) {
	run := trial.Run{Case: one, Limits: options.Limits}
	if options.MostTimeouts > 0 && options.Limits.Patience > 0 { // a user is waiting, and no grade is at stake
		run.Limits.Lines = len(one.Expected)
	}
	spec := program.Spec
	spec.Secret = one.Hidden
	outcome, err := on.Run(ctx, spec, one.Input, run.Limits)
	if ctx.Err() != nil {
		return run, ctx.Err()
	}
	if unable := (*runner.StartError)(nil); errors.As(err, &unable) {
		run.Verdict, run.StartError = trial.RunTimeError, err
		return run, nil
	}
	if err != nil {
		if one.Hidden {
			err = withoutProgramText(err)
		}
		run.Verdict, run.Fault = trial.JudgeError, fmt.Errorf("run case %s: %w", one.Name, err)
		return run, nil
	}
	run.CRLF = bytes.Contains(outcome.Stdout, []byte("\r\n"))
	if trial.VerdictOf(outcome) == trial.RunTimeError || len(outcome.Stdout) == 0 && len(one.Expected) > 0 {
		run.Denied = hints.DenialIn(outcome, spec, on.Confinement().Level, options.Local)
	}
	run.Outcome = outcome
	run.Outcome.Stdout = nil
	run.Judge(outcome.Stdout, options.Strict || one.Public)
	if options.skipDebugPrints {
		return run.WithoutDebugPrints(), nil
	}
	return run, nil
}

// runAll runs the cases on all runners at once and returns the runs in case order. It returns fewer
// runs if the options stop it early or ctx ends. It calls progress, if not nil, after each case.
func runAll(ctx context.Context, runners []runner.Runner, program Program, all []trial.Case, options Options, progress func()) ([]trial.Run, error) {
	return runCounted(ctx, runners, program, all, newTally(options), progress)
}

// runCounted is like runAll, but adds to the failures and timeouts already counted in tally. Hidden cases
// start only after all visible ones have ended, so that a program cannot leak hidden input through a
// visible case.
func runCounted(ctx context.Context, runners []runner.Runner, program Program, all []trial.Case, tally *tally, progress func()) ([]trial.Run, error) {
	if tally.options.FailFast {
		runners = runners[:1]
	}
	runs := make([]*trial.Run, len(all))
	for _, hidden := range []bool{false, true} {
		wave := wave{runners: runners, program: program, all: all, tally: tally, runs: runs}
		if err := wave.run(ctx, hidden, progress); err != nil {
			return withoutNil(runs), err
		}
	}
	return withoutNil(runs), nil
}

// A wave is a group of cases that run concurrently.
type wave struct {
	runners []runner.Runner
	program Program
	all     []trial.Case
	tally   *tally
	runs    []*trial.Run // the run of each case in all; nil if it was not run
}

// run runs either the hidden or the visible cases.
func (w *wave) run(ctx context.Context, hidden bool, progress func()) error {
	next := make(chan int, len(w.all))
	for i := range w.all {
		if w.all[i].Hidden == hidden {
			next <- i
		}
	}
	close(next)
	finished := make(chan struct{}, len(w.all))
	group, groupCtx := errgroup.WithContext(ctx)
	for _, on := range w.runners {
		group.Go(func() error { return w.work(groupCtx, on, next, finished) })
	}
	go func() { _ = group.Wait(); close(finished) }()
	for range finished {
		if progress != nil {
			progress()
		}
	}
	return group.Wait()
}

func (w *wave) work(ctx context.Context, on runner.Runner, next <-chan int, finished chan<- struct{}) error {
	for i := range next {
		if !w.tally.start() {
			return nil
		}
		run, err := runCase(ctx, on, w.program, w.all[i], w.tally.options)
		w.tally.count(run)
		if err != nil {
			return err
		}
		w.runs[i] = &run
		finished <- struct{}{}
	}
	return nil
}

// A tally counts failures and timeouts to decide when grading stops early.
type tally struct {
	options Options

	mutex                 sync.Mutex
	ended                 sync.Cond // signaled whenever a run ends
	run, failed, timeouts int
	running               int
}

func newTally(options Options) *tally {
	t := &tally{options: options}
	t.ended.L = &t.mutex
	return t
}

// start reports whether another case should run. Timeouts are slow, so it avoids starting a case that may not
// be needed: if a case has already timed out, and the cases now running could bring the number of timeouts to
// MostTimeouts, start waits for their results first.
func (t *tally) start() bool {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	for t.timeouts > 0 && t.running > 0 && t.timeouts+t.running >= t.options.MostTimeouts && t.options.MostTimeouts > 0 {
		t.ended.Wait()
	}
	if t.enoughLocked() {
		return false
	}
	t.running++
	return true
}

// count records a finished run.
func (t *tally) count(run trial.Run) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.running--
	t.run++
	if run.Failed() {
		t.failed++
	}
	if run.Verdict == trial.TimeLimitExceeded {
		t.timeouts++
	}
	t.ended.Broadcast()
}

func (t *tally) enough() bool {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	return t.enoughLocked()
}

func (t *tally) enoughLocked() bool {
	hopeless := t.options.HopelessAfter > 0 && t.timeouts >= t.options.HopelessAfter && t.timeouts == t.run
	return hopeless || t.options.FailFast && t.failed > 0 || t.options.MostTimeouts > 0 && t.timeouts >= t.options.MostTimeouts
}

func withoutNil(runs []*trial.Run) []trial.Run {
	var kept []trial.Run
	for _, run := range runs {
		if run != nil {
			kept = append(kept, *run)
		}
	}
	return kept
}
