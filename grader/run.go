package grader

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/runner"
	"isrgrade/runner/driver"
	"isrgrade/runner/driver/warm"
)

// Program is a built submission, ready to run.
type Program struct {
	Name     string // as the user named it
	SHA256   string // the hex SHA-256 of the submitted files
	Language string
	Spec     runner.Spec
	Folder   string // the source folder, which is read to confirm some hints; may be empty
	// Launch describes how the program is started; copy it from toolchain.Prepared. Without it, the program gets no warm runs
	// (see Options.Warm).
	Launch driver.Launch `json:"-"`
}

// Options controls how a program is run and its output compared.
type Options struct {
	Limits   runner.Limits
	Strict   bool // require the exact output format, even in line ends and blanks
	FailFast bool // stop at the first case that fails
	// MaxTimeouts is the maximum number of timeouts, after which grading stops; 0 means no limit.
	// Skipped cases get no points.
	MaxTimeouts int
	// Tell, if not nil, reports progress: it is called with a short description of each phase.
	Tell func(phase string)
	// Warn, if not nil, receives a sentence that explains why grading takes long.
	Warn func(text string)
	// Scored, if not nil, receives the result as soon as the points are known, before the diagnosis.
	Scored func(result.Result)
	// HopelessAfter stops grading if this many cases have run and all reached the limit on time or on output; 0 means never.
	// If it is set, a program with an endless loop also gets a short time limit in most small cases.
	HopelessAfter int
	// UntilTimeout stops at the first case that reaches the time limit.
	UntilTimeout bool
	// PairVariations makes a deadline of the context cost a program visible and hidden cases in equal measure. Once
	// the program has proved slow, each hidden variation runs directly after the visible case that it varies. Such
	// cases get no warm runs and use one runner at a time. If the deadline is not reached, the result is unaffected.
	PairVariations bool
	// DiagnoseVisibleOnly derives the hints and the diagnosis from the visible cases alone, so that they say
	// nothing about the hidden ones. It does not change the points.
	DiagnoseVisibleOnly bool
	// ExperimentRuns and ExperimentTime limit the extra runs that diagnose a failed program; 0 means
	// 400 runs and five minutes. The findings depend on timing only if ExperimentTime is reached
	// first, which sets Result.EndedByClock.
	ExperimentRuns int
	ExperimentTime time.Duration
	// EvidenceForAll keeps the evidence (input and output) of every failed case. Normally it is kept only for a few, such as
	// the first case of each kind of failure.
	EvidenceForAll bool
	// ScoreOnly skips the diagnosis of a program that fails a case.
	ScoreOnly bool
	// DiffOnly skips every diagnosis, and keeps the whole diff of every failed case.
	DiffOnly bool
	// Local marks the program as the user's own, so hints may name files on this machine.
	Local bool
	// Warm and OpenWarm enable warm runs, in which one Python interpreter or JVM is kept running for many cases. Each such
	// process needs a runner of its own, which must not share a [runner.Gate] with the ordinary runners. Warm is the runner
	// for the first process. OpenWarm opens a runner for each further process, and grading closes those runners. Either may be
	// nil. OpenWarm gets the confinement of the ordinary runners, for [runner.Options.Known].
	Warm     runner.Runner
	OpenWarm func(runner.Confinement) (runner.Runner, error)
	// IsGrade says that the result is stored or handed out as a grade. A program then gets no warm runs if its output may
	// depend on a random choice that the runtime makes once at startup, such as the iteration order of Java's Set.of.
	IsGrade bool
	// ForInstructor adds what only an instructor is shown: Result.ScoreIfFixed and Result.SoleFault.
	ForInstructor bool
	// LastFinding is the first finding in the report of the previous check, if there was one. The diagnosis runs its trace
	// again, so that the new report can say whether that fault is fixed.
	LastFinding result.FirstFinding

	waiter *waiter
	// session is the source of the warm runs of the cases, or nil.
	session *warm.Session
}

// WithoutWarmRuns returns a copy of the options in which every run starts a fresh process; see the field Warm.
func (o Options) WithoutWarmRuns() Options {
	o.Warm, o.OpenWarm = nil, nil
	return o
}

// WarmHosts returns the source of the runners that OpenWarm opens beside the given ordinary ones.
func (o Options) WarmHosts(runners []runner.Runner) warm.Hosts {
	known := runners[0].Confinement()
	hosts := warm.Hosts{Max: len(runners), Level: known.Level}
	if o.OpenWarm != nil {
		hosts.Open = func() (runner.Runner, error) { return o.OpenWarm(known) }
	}
	return hosts
}

func (o Options) withoutEarlyStop() Options {
	o.FailFast = false
	o.MaxTimeouts = 0
	o.HopelessAfter = 0
	o.UntilTimeout = false
	return o
}

func (o Options) announce(phase string) {
	if o.Tell != nil {
		o.Tell(phase)
	}
}

// runCase runs one case. It returns an error only if ctx ends; judge errors are recorded in the run.
func runCase(ctx context.Context, r runner.Runner, program Program, c trial.Case, options Options) (trial.Run, error) {
	spec := program.Spec
	spec.Secret = c.Hidden
	outcome, limits, err := runProgram(ctx, r, spec, c.Input, options)
	run := trial.Run{Case: c, Limits: limits}
	if ctx.Err() != nil {
		return run, ctx.Err()
	}
	if errors.As(err, new(*runner.StartError)) {
		run.Verdict, run.StartError = result.RunTimeError, err
		return run, nil
	}
	if err != nil {
		run.Verdict = result.JudgeError
		run.JudgeErr = fmt.Errorf("run case %s: %w", c.Name, err)
		if c.Hidden { // the error becomes that of the whole result, which a student may read
			run.JudgeErr = fmt.Errorf("run %s: %w", result.HiddenCaseLabel, withoutProgramText(err))
		}
		return run, nil
	}
	run.CRLF = bytes.Contains(outcome.Stdout, []byte("\r\n"))
	if trial.VerdictOf(outcome) == result.RunTimeError || len(outcome.Stdout) == 0 && len(c.Expected) > 0 {
		run.Denied = hints.DenialIn(outcome, spec, r.Confinement().Level, options.Local)
	}
	run.Outcome = outcome
	run.Outcome.Stdout = nil
	run.Judge(outcome.Stdout, options.Strict || c.Public) // Public marks a course's own test, which is always strict
	return run, nil
}

// runProgram runs the program once, and returns the limits that applied.
func runProgram(
	ctx context.Context, r runner.Runner, spec runner.Spec, input []byte, options Options,
) (runner.Outcome, runner.Limits, error) {
	// MaxTimeouts and Patience are both set only in an interactive check.
	userIsWaiting := options.MaxTimeouts > 0 && options.Limits.Patience > 0
	if userIsWaiting && options.Limits.Linger == 0 {
		return options.waiter.run(ctx, r, spec, input, options)
	}
	outcome, err := r.Run(ctx, spec, input, options.Limits)
	return outcome, options.Limits, err
}

// runAll runs the cases on all runners at once and returns the runs in case order. It returns fewer
// runs if the options stop it early or ctx ends. It calls progress, if not nil, after each case.
func runAll(ctx context.Context, runners []runner.Runner, program Program, all []trial.Case, options Options, progress func()) ([]trial.Run, error) {
	runs, err := runWaves(ctx, runners, program, all, newTally(options), progress)
	if at := slices.IndexFunc(runs, trial.TimedOut); at >= 0 && options.UntilTimeout {
		// Drop the runs after the first timeout, since their number depends on the number of runners.
		runs = runs[:at+1]
	}
	return runs, err
}

// runWaves runs one wave of cases after the other, until the tally stops them.
func runWaves(ctx context.Context, runners []runner.Runner, program Program, all []trial.Case, tally *tally, progress func()) ([]trial.Run, error) {
	if tally.options.FailFast {
		runners = runners[:1]
	}
	w := wave{runners: runners, program: program, cases: all, tally: tally, runs: make([]*trial.Run, len(all))}
	order := visibleFirst(all)
	if tally.options.PairVariations && slices.ContainsFunc(all, isVariation) {
		visible := lists.Filter(order, func(i int) bool { return !all[i].Hidden })
		if err := w.run(ctx, visible, slowAfter(ctx), progress); err != nil {
			return withoutNil(w.runs), err
		}
		order = w.pairRest(order)
	}
	for _, indices := range waves(all, order) {
		if err := w.run(ctx, indices, time.Time{}, progress); err != nil {
			return withoutNil(w.runs), err
		}
	}
	return withoutNil(w.runs), nil
}

// A wave is a group of cases that run concurrently.
type wave struct {
	runners []runner.Runner
	program Program
	cases   []trial.Case
	tally   *tally
	runs    []*trial.Run // the run of each case; nil if it was not run

	reporting sync.Mutex // the function for progress need not be safe for concurrent use
}

// pairRest returns the cases of an order that have not run yet: first the variations of those that have, then each
// visible case with its variation, and last the other hidden cases.
func (w *wave) pairRest(order []int) []int {
	fixed := max(len(withoutNil(w.runs)), w.tally.options.HopelessAfter)
	rest := lists.Filter(paired(w.cases, order, fixed), func(i int) bool { return w.runs[i] == nil })
	// A warm process must be restarted for each visible case after a hidden one, and would save nothing.
	if len(waves(w.cases, rest)) > 1 {
		for _, i := range rest {
			w.tally.options.session.Exclude(w.cases[i].Input)
		}
	}
	return rest
}

// run runs the cases with the given indices. Unless until is zero, a runner takes no further case after that time.
func (w *wave) run(ctx context.Context, indices []int, until time.Time, progress func()) error {
	next := make(chan int, len(indices))
	for _, i := range indices {
		next <- i
	}
	close(next)
	group, groupCtx := errgroup.WithContext(ctx)
	for _, r := range w.runners {
		group.Go(func() error { return w.work(groupCtx, r, next, until, progress) })
	}
	return group.Wait()
}

func (w *wave) work(ctx context.Context, r runner.Runner, next <-chan int, until time.Time, progress func()) error {
	for i := range next {
		if !w.tally.start() {
			return nil
		}
		options, isShort := w.tally.optionsFor(w.cases[i])
		run, err := runCase(ctx, r, w.program, w.cases[i], options)
		run.HasShortLimit = isShort
		w.tally.count(run)
		if err != nil {
			return err
		}
		w.runs[i] = &run
		if progress != nil {
			w.reporting.Lock()
			progress()
			w.reporting.Unlock()
		}
		if !until.IsZero() && time.Now().After(until) {
			return nil
		}
	}
	return nil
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

// withoutProgramText shortens an error of the runner to what a student may read about a hidden case. A program could encode
// its input in the name of a file or process, or in a measured number, so the message is cut before the first path, quotation
// or digit. The text of a system error (an errno) at its end is kept. The debug log has the whole message.
func withoutProgramText(err error) error {
	text := err.Error()
	at := strings.IndexAny(text, `/\"0123456789`)
	if at < 0 {
		return err
	}
	kept := strings.TrimSpace(text[:at]) + " …"
	var reason syscall.Errno
	if errors.As(err, &reason) {
		return fmt.Errorf("%s: %w", kept, reason)
	}
	const maxErrno = 133 // the highest on Linux
	// The sandbox's supervisor reports its errors as text, so look for the message of each errno at the end of the text.
	for reason = 1; reason <= maxErrno; reason++ {
		if strings.HasSuffix(text, ": "+reason.Error()) {
			return fmt.Errorf("%s: %w", kept, reason)
		}
	}
	return errors.New(kept)
}
