package locate

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/driver/warm"
	"isrgrade/internal/sourceedit"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

const (
	maxRoundEdits = 200         // how many edits of one round are built
	maxRunTime    = time.Second // CPU time of one run
	minWarmRuns   = 4           // the fewest runs for which it pays to start a server for warm runs
)

// errOutOfCPU ends the search before the next edit is built. An edit that is already built is still assessed, since the
// builds take most of the time.
var errOutOfCPU = errors.New("the CPU time for trying edits is used up")

// textSource is the [editSource] of a [TextSearch].
type textSource struct {
	TextSearch
	all    []trial.Case // all traces; see Goal.traces
	files  sources
	parsed []textFile
	rules  []sourceedit.Rule
	// isAllowed, if not nil, reports whether an edited program may be run.
	isAllowed func(files map[string]string) bool

	runners []runner.Runner
	copies  []*textCopy // one for each runner
	builds  atomic.Int64
	used    atomic.Int64  // CPU time in nanoseconds
	slowest time.Duration // the most CPU time that a run took without reaching a limit
}

// A textCopy is a copy of the program, with its latest build.
type textCopy struct {
	*toolchain.Copy
	edits    []edit
	exact    bool
	buildErr error
}

func (t *textSource) open(ctx context.Context) error {
	for range t.runners {
		copied, err := t.Program.Copy(ctx)
		if err != nil {
			return err
		}
		t.copies = append(t.copies, &textCopy{Copy: copied})
	}
	return nil
}

func (t *textSource) close() {
	for _, c := range t.copies {
		_ = c.Close() // if this fails, a later build removes the leftover files
	}
}

func (t *textSource) hasQuickRuns() bool { return t.copies[0].Optimizes() }

func (t *textSource) isOutOfCPU() bool {
	return t.CPU > 0 && time.Duration(t.used.Load()) > t.CPU*time.Duration(max(len(t.runners), minProcessors))
}

// build builds the edited program in the given worker's copy, and reports whether it compiles. It reuses the copy's latest
// build if that had the same edits. A program that t.isAllowed refuses is treated as one that does not compile.
func (t *textSource) build(ctx context.Context, worker int, edits []edit, exact bool) (bool, error) {
	c := t.copies[worker]
	if !slices.Equal(c.edits, edits) || c.exact != exact {
		files := t.files.with(edits)
		if t.isAllowed != nil && !t.isAllowed(files) {
			return false, ctx.Err()
		}
		t.builds.Add(1)
		c.edits, c.exact = edits, exact
		c.buildErr = c.Build(ctx, t.runners[worker], files, !exact)
	}
	if errors.As(c.buildErr, new(*toolchain.CompileError)) {
		return false, ctx.Err()
	}
	return c.buildErr == nil, c.buildErr
}

// limits returns the limits for a run of an edited program. isFirstRun is true while [textSource.screen] tries a new edit. Many
// edits make a loop endless, so such a run gets a time limit that is based on the slowest run so far.
func (t *textSource) limits(isFirstRun bool) runner.Limits {
	const margin, slowdown = 200 * time.Millisecond, 4
	limits := t.Limits
	limits.CPU, limits.Wall, limits.Patience = maxRunTime, 0, 0 // 0 selects the defaults
	if isFirstRun {
		limits.CPU = min(maxRunTime, margin+slowdown*t.slowest)
	}
	return limits
}

func runOf(trace int, outcome runner.Outcome) run {
	return run{trace, outcome.Stdout, outcome.Ending == runner.Exited && outcome.ExitCode == 0}
}

func (t *textSource) fixingEdits(ctx context.Context, round int, base []edit, targets []int, accept func(run) bool) iter.Seq2[edit, error] {
	return func(yield func(edit, error) bool) {
		next, stop := iter.Pull(t.editsOf(ctx, round, targets))
		defer stop()
		tried := map[edit]bool{}
		for len(tried) < maxRoundEdits {
			var batch []edit
			for e, ok := next(); ok; e, ok = next() {
				if tried[e] || len(base) > 0 && t.files.overlap(base[0], e) {
					continue
				}
				tried[e] = true
				if batch = append(batch, e); len(batch) == len(t.runners) {
					break
				}
			}
			accepted, err := t.screen(ctx, base, batch, targets, accept)
			// Round 0 skips the comparison with removals: its edits are the likeliest to be real fixes, and it must be quick.
			if err == nil && len(accepted) > 0 && round > 0 {
				accepted, err = t.withRemovals(ctx, base, accepted, targets, accept)
			}
			for _, e := range accepted {
				if !yield(e, nil) {
					return
				}
			}
			if err != nil {
				yield(edit{}, err)
			}
			if err != nil || len(batch) == 0 {
				return
			}
		}
	}
}

// withRemovals takes edits that fix a target, and tests whether removing the edited statement altogether fixes a target too. It
// returns such removals, followed by the given edits. The search thus sees each removal first, and can recognize an edit that
// merely disables its statement; see [search.demoteDeletion].
func (t *textSource) withRemovals(ctx context.Context, base, accepted []edit, targets []int, accept func(run) bool) ([]edit, error) {
	var removals []edit
	for _, rule := range t.rules {
		if rule.Change != result.ChangeRemove {
			continue
		}
		for _, removal := range t.editsByRule(ctx, rule) {
			disables := func(e edit) bool { return e.Change != result.ChangeRemove && t.files.overlap(e, removal) }
			if slices.ContainsFunc(accepted, disables) && (len(base) == 0 || !t.files.overlap(base[0], removal)) {
				removals = append(removals, removal)
			}
		}
	}
	removals, err := t.screen(ctx, base, removals, targets, accept)
	return append(removals, accepted...), err
}

// screen builds the program with base and each of the edits in turn, one on each runner at a time, and runs it on the traces in
// targets. It returns, in their original order, the edits for which accept reports true on one of these runs.
func (t *textSource) screen(ctx context.Context, base, edits []edit, targets []int, accept func(run) bool) ([]edit, error) {
	var accepted []edit
	for batch := range slices.Chunk(edits, len(t.runners)) {
		if t.isOutOfCPU() {
			return accepted, errOutOfCPU
		}
		var lock sync.Mutex // calls of accept must not overlap
		fixes, errs := make([]bool, len(batch)), make([]error, len(batch))
		inParallel(len(batch), func(i int) {
			var compiles bool
			compiles, errs[i] = t.build(ctx, i, append(slices.Clone(base), batch[i]), quickRun)
			for j := 0; compiles && j < len(targets) && !fixes[i]; j++ {
				var outcome runner.Outcome
				if outcome, errs[i] = t.runners[i].Run(ctx, t.copies[i].Spec, t.all[targets[j]].Input, t.limits(true)); errs[i] != nil {
					return
				}
				lock.Lock()
				fixes[i] = accept(runOf(targets[j], outcome))
				lock.Unlock()
				// Skip the other targets after a run that reached a limit, because the edited program would probably reach it
				// again.
				if outcome.Ending != runner.Exited && outcome.Ending != runner.Signaled {
					return
				}
			}
		})
		if err := cmp.Or(errs...); err != nil {
			return nil, err
		}
		for i, e := range batch {
			if fixes[i] {
				accepted = append(accepted, e)
			}
		}
	}
	return accepted, nil
}

func (t *textSource) firstRejected(ctx context.Context, edits []edit, exact bool, traces []int, accept func(run) bool) (int, error) {
	spec, launch := t.Program.Spec, t.Program.Launch
	if edits != nil {
		worker := max(0, slices.IndexFunc(t.copies, func(c *textCopy) bool { return slices.Equal(c.edits, edits) }))
		if compiles, err := t.build(ctx, worker, edits, exact); !compiles {
			return traces[0], err
		}
		spec, launch = t.copies[worker].Spec, t.copies[worker].Launch
	}
	runners := t.runners
	if launch.Warm != nil && t.Hosts.Open != nil && len(traces) >= minWarmRuns {
		session := warm.NewSession(ctx, t.Hosts, launch, spec, t.limits(false))
		defer session.Close()
		runners = session.Wrap(runners)
	}
	return t.runOnAll(ctx, runners, spec, traces, accept)
}

// runOnAll runs a program on the traces, using all runners at once, until accept rejects a run. It returns that run's trace, or
// noTrace. If several runs are rejected, it returns the earliest in traces, so that the result does not depend on timing.
func (t *textSource) runOnAll(ctx context.Context, runners []runner.Runner, spec runner.Spec, traces []int, accept func(run) bool) (int, error) {
	var lock sync.Mutex
	var firstErr error
	next, rejected, limits := 0, len(traces), t.limits(false)
	inParallel(len(runners), func(worker int) {
		lock.Lock()
		defer lock.Unlock()
		for next < rejected && firstErr == nil {
			i := next
			next++
			lock.Unlock()
			outcome, err := runners[worker].Run(ctx, spec, t.all[traces[i]].Input, limits)
			lock.Lock()
			firstErr = cmp.Or(firstErr, err)
			if err == nil && !accept(runOf(traces[i], outcome)) {
				rejected = min(rejected, i)
			}
			if outcome.Ending == runner.Exited || outcome.Ending == runner.Signaled {
				t.slowest = max(t.slowest, outcome.CPU)
			}
		}
	})
	if rejected == len(traces) {
		return noTrace, firstErr
	}
	return traces[rejected], firstErr
}

func inParallel(workers int, work func(worker int)) {
	var running sync.WaitGroup
	for worker := range workers {
		running.Go(func() { work(worker) })
	}
	running.Wait()
}
