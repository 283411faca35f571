package locate

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"sync"

	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/driver/warm"
	"isrgrade/runner/source/sourceedit"
	"isrgrade/runner/toolchain"
)

// This file runs the edits of shared builds. In Java and JavaScript, each runner keeps a [warm.Screener] for that.

// maxIterations ends the first run of an edit in a screener, which could otherwise stop an endless loop only by exiting.
// It counts the iterations of all loops together.
const maxIterations = 20_000

// A screenerSlot holds the screener of one runner.
type screenerSlot struct {
	// host is not metered, because the cost of starting screeners grows with the number of runners.
	host     runner.Runner
	screener *warm.Screener  // nil if none is running
	program  *toolchain.Copy // what it runs
	builder  runner.Runner   // see [textSource.builderOf]; nil until it is needed
}

// checkUnedited returns a [sharingError] unless b, without an edit, repeats what the graded build did on the targets.
func (t *textSource) checkUnedited(ctx context.Context, b *sharedBuild) error {
	// Each runner gets a run, so that the screeners start at the same time.
	runs := slices.Repeat(t.unedited, len(t.runners))
	runs = runs[:min(len(runs), max(len(t.unedited), len(t.runners)))]
	isSame, differs := true, errors.New("the unedited program behaves differently")
	work := func(worker, i int) (runner.Outcome, error) {
		return t.runShared(ctx, worker, b, edit{}, runs[i].trace, true)
	}
	err := inOrder(len(t.runners), len(runs), work, func(i int, outcome runner.Outcome) bool {
		got := runOf(runs[i].trace, outcome)
		isSame = got.endedWell == runs[i].endedWell && bytes.Equal(got.output, runs[i].output)
		return isSame
	})
	switch {
	case err != nil || isSame:
		return err
	case t.shared.noScreener.Load():
		return sharingError{differs}
	case t.shared.noLoopLimit:
		t.giveUpScreeners(ctx, differs)
	default:
		t.shared.noLoopLimit = true
	}
	return t.checkUnedited(ctx, b)
}

// runShared runs one edit of a shared build on a trace. The zero edit selects none. For isFirstRun, see [textSource.limits].
func (t *textSource) runShared(
	ctx context.Context, worker int, b *sharedBuild, e edit, trace int, isFirstRun bool,
) (runner.Outcome, error) {
	own := t.copies[worker]
	if !t.hasSchema() {
		files := t.files.with(append(slices.Clip(b.base), e))
		for name, text := range files {
			files[name] = t.syntax.WithLoopLimit(text, 0)
		}
		own.edits = nil // so that no exact run takes this for its build
		err := own.Build(ctx, t.builderOf(ctx, worker), files, true)
		if errors.As(err, new(*toolchain.CompileError)) {
			return runner.Outcome{Ending: runner.Exited, ExitCode: 1}, ctx.Err()
		}
		if err != nil {
			return runner.Outcome{}, err
		}
	}
	program, slot := cmp.Or(b.Copy, own.Copy), &t.slots[worker]
	if t.startScreener(ctx, slot, program) {
		iterations := 0
		if isFirstRun && !t.shared.noLoopLimit {
			iterations = maxIterations + len(t.all[trace].Input)
		}
		outcome, err := slot.screener.Run(b.numbers[e], iterations, t.all[trace].Input)
		if err == nil {
			t.used.Add(int64(outcome.CPU))
			return outcome, nil
		}
		if e == (edit{}) {
			t.giveUpScreeners(ctx, err)
		}
	}
	slot.stop(ctx)
	// The runners share the build, but each needs a variable of its own, which is kept in the folder of its copy.
	selected := *own.Copy
	selected.Spec = program.Spec
	spec, err := selected.WithVariable(sourceedit.SwitchVariable, strconv.Itoa(b.numbers[e]))
	if err != nil {
		return runner.Outcome{}, err
	}
	return t.runners[worker].Run(ctx, spec, t.all[trace].Input, t.limits(isFirstRun && e != edit{}))
}

// builderOf returns the runner in which a worker builds each edit of a program without a schema, such as TypeScript
// that needs esbuild. The worker's own runner serves only as a last resort, because its screener must be stopped for
// that.
func (t *textSource) builderOf(ctx context.Context, worker int) runner.Runner {
	slot := &t.slots[worker]
	if !t.copies[worker].RunsCompiler() {
		return t.runners[worker]
	}
	if slot.builder == nil && t.Hosts.Open != nil {
		if opened, err := t.Hosts.Open(); err == nil {
			slot.builder = opened
		}
	}
	if slot.builder == nil {
		slot.stop(ctx)
		return t.runners[worker]
	}
	return slot.builder
}

// startScreener makes sure that the screener of a slot runs the program, and reports whether that is possible.
func (t *textSource) startScreener(ctx context.Context, slot *screenerSlot, program *toolchain.Copy) bool {
	if t.shared.noScreener.Load() {
		return false
	}
	if slot.program == program {
		return true
	}
	slot.stop(ctx)
	screener, err := warm.StartScreener(ctx, slot.host, program.Launch, program.Spec, t.limits(false))
	if err != nil {
		t.giveUpScreeners(ctx, err)
		return false
	}
	slot.screener, slot.program = screener, program
	return true
}

func (t *textSource) giveUpScreeners(ctx context.Context, why error) {
	if !t.shared.noScreener.Swap(true) && !errors.Is(why, errors.ErrUnsupported) {
		debuglog.Fallback(ctx, "screener", why)
	}
}

// hasQuickRuns reports false for Java and JavaScript without a screener. Each quick run would then start a runtime, whereas
// exact runs may be warm.
func (t *textSource) hasQuickRuns() bool {
	return t.Program.Launch.Warm == nil || !t.shared.noScreener.Load() && !t.shared.isOff
}

// stopScreeners frees all runners for other work.
func (t *textSource) stopScreeners(ctx context.Context) {
	var stopping sync.WaitGroup
	for i := range t.slots {
		stopping.Go(func() { t.slots[i].stop(ctx) })
	}
	stopping.Wait()
}

func (s *screenerSlot) stop(ctx context.Context) {
	if s.screener != nil {
		debuglog.Log(ctx, "screener", "ended", s.screener.Close())
	}
	s.screener, s.program = nil, nil
}
