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
	minWarmRuns   = 4           // fewer runs do not repay the start of a server
)

// errOutOfCPU ends the search before the next edit is built. An edit that is already built is still assessed, since the
// builds take most of the time.
var errOutOfCPU = errors.New("the CPU time for trying edits is used up")

// textSource is the [editSource] of a [TextSearch].
type textSource struct {
	TextSearch
	all    []trial.Case // see Goal.traces
	files  sources
	parsed []textFile
	rules  []sourceedit.Rule
	// isAllowed, if not nil, reports whether an edited program may be run.
	isAllowed func(files map[string]string) bool

	runners []runner.Runner
	copies  []*textCopy // one for each runner
	builds  atomic.Int64
	used    atomic.Int64  // CPU time in nanoseconds
	slowest time.Duration // the longest run that reached no limit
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

// build builds the edited program in a copy, unless that was its latest build, and reports whether it compiles.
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

// limits returns the limits of a run. Many edits make a loop endless, so their first run gets little more time than
// the program needs.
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
			if err == nil && len(accepted) > 0 && round > 0 { // the first round is aimed well, and must be quick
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

// withRemovals puts the removal of their statements before accepted edits, if that is accepted too. An edit may only
// disable its statement.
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

// screen builds and runs the edits, one on each runner at a time, and returns those with an accepted run, in order.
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
				if outcome.Ending != runner.Exited && outcome.Ending != runner.Signaled { // it would reach the limit again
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

// runOnAll spreads the traces over the runners. Of several that are rejected it returns the earliest, so that the result
// does not depend on timing.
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
