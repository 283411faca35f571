package locate

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"isrgrade/grader/internal/trial"
	"isrgrade/runner"
	"isrgrade/runner/driver/warm"
	"isrgrade/runner/source/sourceedit"
	"isrgrade/runner/toolchain"
)

const (
	maxRunTime  = time.Second // CPU time of one run
	minWarmRuns = 4           // the fewest runs for which it pays to start a server for warm runs
)

// errOutOfCPU ends the search before the next edit is screened. An edit that was selected is still assessed.
var errOutOfCPU = errors.New("the CPU time for trying edits is used up")

// textSource is the [editSource] of a [TextSearch].
type textSource struct {
	TextSearch
	all      []trial.Case // all traces; see Goal.traces
	files    sources
	parsed   []textFile
	syntax   *sourceedit.Syntax
	edits    []rankedEdit  // all edits, in the order in which they are tried
	unusable map[edit]bool // the edits that do not compile, or that isAllowed refuses
	unedited []run         // some runs of the graded build
	shared   sharing
	screened map[[2]edit]bool // the edits that were tried, each after the first edit of its pair or the zero edit
	lateCost int              // see [screening.affords]
	// isAllowed, if not nil, reports whether an edited program may be run.
	isAllowed func(files map[string]string) bool

	runners []runner.Runner
	copies  []*textCopy    // one for each runner
	slots   []screenerSlot // likewise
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
	t.listEdits(ctx)
	for range t.runners {
		copied, err := t.Program.Copy(ctx)
		if err != nil {
			return err
		}
		t.copies = append(t.copies, &textCopy{Copy: copied})
	}
	return nil
}

func (t *textSource) close(ctx context.Context) {
	t.stopScreeners(ctx)
	for _, slot := range t.slots {
		if slot.builder != nil {
			_ = slot.builder.Close()
		}
	}
	for _, b := range t.shared.builds {
		if b.Copy != nil {
			_ = b.Close()
		}
	}
	for _, c := range t.copies {
		_ = c.Close() // if this fails, a later build removes the leftover files
	}
}

func (t *textSource) isOutOfCPU() bool {
	processors := max(len(t.runners), minProcessors)
	if t.Brief {
		processors = minProcessors // further processors make the search faster, and not longer
	}
	return t.CPU > 0 && time.Duration(t.used.Load()) > t.CPU*time.Duration(processors)
}

// build builds the edited program in the given worker's copy, and reports whether it compiles. It reuses the copy's latest
// build if that had the same edits. A program that t.isAllowed refuses is treated as one that does not compile.
func (t *textSource) build(ctx context.Context, worker int, edits []edit, exact bool) (bool, error) {
	c := t.copies[worker]
	if !slices.Equal(c.edits, edits) || c.exact != exact && c.Optimizes() {
		files := t.files.with(edits)
		if t.isAllowed != nil && !t.isAllowed(files) {
			return false, ctx.Err()
		}
		if !exact && t.shared.headers == fewerHeadersWork {
			sourceedit.ReduceHeaders(files)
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

// limits returns the limits for a run of an edited program. isFirstRun is true while a [screening] tries a new edit. Many
// edits make a loop endless, so such a run gets a time limit that is based on the slowest run so far.
func (t *textSource) limits(isFirstRun bool) runner.Limits {
	const margin, slowdown = 60 * time.Millisecond, 4
	limits := t.Limits
	limits.CPU, limits.Wall, limits.Patience = maxRunTime, 0, 0 // 0 selects the defaults
	if isFirstRun {
		limits.CPU = min(maxRunTime, margin+slowdown*t.slowest)
	}
	return limits
}

func reachedLimit(outcome runner.Outcome) bool {
	return outcome.Ending != runner.Exited && outcome.Ending != runner.Signaled
}

func runOf(trace int, outcome runner.Outcome) run {
	return run{trace, outcome.Stdout, outcome.Ending == runner.Exited && outcome.ExitCode == 0}
}

func (t *textSource) firstRejected(ctx context.Context, edits []edit, exact bool, traces []int, accept func(run) bool) (int, error) {
	if edits == nil && t.shared.builds == nil {
		return t.firstRejectedAlone(ctx, nil, exact, traces, func(r run) bool {
			isAccepted := accept(r)
			if !isAccepted {
				t.unedited = append(t.unedited, r)
			}
			return isAccepted
		})
	}
	exact = exact || !t.hasQuickRuns() && len(traces) >= minWarmRuns
	last := len(edits) - 1
	if exact || t.shared.buildWith(edits[:last], edits[last]) == nil {
		return t.firstRejectedAlone(ctx, edits, exact, traces, accept)
	}
	b := t.shared.buildWith(edits[:last], edits[last])
	work := func(worker, trace int) (runner.Outcome, error) {
		return t.runShared(ctx, worker, b, edits[last], trace, false)
	}
	return t.runOnAll(traces, work, func(trace int, outcome runner.Outcome) bool {
		return accept(runOf(trace, outcome)) && !reachedLimit(outcome)
	})
}

// firstRejectedAlone is like firstRejected, but gives the edits a build of their own.
func (t *textSource) firstRejectedAlone(ctx context.Context, edits []edit, exact bool, traces []int, accept func(run) bool) (int, error) {
	t.stopScreeners(ctx)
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
	limits := t.limits(false)
	work := func(worker, trace int) (runner.Outcome, error) {
		return runners[worker].Run(ctx, spec, t.all[trace].Input, limits)
	}
	return t.runOnAll(traces, work, func(trace int, outcome runner.Outcome) bool {
		if !reachedLimit(outcome) {
			t.slowest = max(t.slowest, outcome.CPU)
		}
		return accept(runOf(trace, outcome))
	})
}

// runOnAll runs the traces on all runners at once, and returns the first one that accept rejects, or noTrace.
func (t *textSource) runOnAll(
	traces []int, work func(worker, trace int) (runner.Outcome, error), accept func(int, runner.Outcome) bool,
) (int, error) {
	rejected := noTrace
	byIndex := func(worker, i int) (runner.Outcome, error) { return work(worker, traces[i]) }
	err := inOrder(len(t.runners), len(traces), byIndex, func(i int, outcome runner.Outcome) bool {
		if !accept(traces[i], outcome) {
			rejected = traces[i]
		}
		return rejected == noTrace
	})
	return rejected, err
}
