package locate

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"isrgrade/grader"
	"isrgrade/internal/sourceline"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

const (
	maxTextSource = 64 << 10 // bytes of all files
	maxHangs      = 3        // of the unedited program; the remaining traces are then assumed to fail
)

// textSource is the source of edits of a [Text] search.
type textSource struct {
	Text
	files   map[string][]string // the lines of each
	edits   []textEdit          // by id, the likeliest first
	workers []*textWorker
	builds  atomic.Int64
}

type textEdit struct {
	edit
	lines  []string
	rank   int
	widens bool
}

// A textWorker builds and runs its own copy of the program.
type textWorker struct {
	*toolchain.Copy
	runner.Runner
	edits []edit // those of the latest build
	quick bool
}

// listEdits reads the program and orders its edits. It reports false if the program is too large.
func (t *textSource) listEdits() bool {
	syntax, names := t.Program.Editable()
	t.files = map[string][]string{}
	size, related := 0, relatedWords(t.Field)
	for _, name := range names {
		text := strings.TrimSuffix(strings.Join(sourceline.OwnLines(t.Program.Folder, name), ""), "\n")
		if size += len(text); size > maxTextSource {
			return false
		}
		if text == "" {
			continue
		}
		t.files[name] = strings.Split(text, "\n")
		for _, one := range syntax.Edits(text) {
			next := textEdit{edit{File: name, Line: one.Line, Start: one.Start, End: one.End}, one.Lines, 2 * one.Rule.Rank, one.Rule.Widens}
			if one.Rule.Removes {
				next.Change = grader.ChangeRemove
			}
			if slices.ContainsFunc(t.Suspects, func(l grader.Location) bool { return l.File == name && l.Line >= one.Line && l.Line <= one.End+1 }) {
				next.rank = one.Rule.Rank - 2
			} else if !slices.ContainsFunc(t.files[name][max(0, one.Start-1):min(one.End+1, len(t.files[name]))], related.MatchString) {
				next.rank++
			}
			t.edits = append(t.edits, next)
		}
	}
	slices.SortStableFunc(t.edits, func(a, b textEdit) int { return a.rank - b.rank })
	for id := range t.edits {
		t.edits[id].ID = id
	}
	return true
}

// relatedWords matches the names that programs use for what decides a field of a reply.
func relatedWords(field string) *regexp.Regexp {
	return regexp.MustCompile("(?i)" + cmp.Or(map[string]string{
		"hw":       "hw|water|high|low|min[^_i]",
		"isr":      "isr|sync|lag|caught|fetch|member",
		"leo":      "leo|end|append",
		"writable": "writ|min_?i",
	}[strings.ToLower(field)], "hw|water|isr|sync|lag|caught"))
}

func (t *textSource) round(_ context.Context, number int, _ []edit, target int) (edits []edit, _ error) {
	large := regexp.MustCompile(`\d{10}`).MatchString(string(t.Cases[target].Input) + strings.Join(t.Cases[target].Expected, "\n"))
	for _, one := range t.edits {
		if max(0, one.rank/2-1) == number && (large || !one.widens) {
			edits = append(edits, one.edit)
		}
	}
	return edits, nil
}

func (t *textSource) cost() int { return int(t.builds.Load()) }

func (t *textSource) open(ctx context.Context, runners []runner.Runner) error {
	for _, on := range runners {
		copied, err := t.Program.Copy(ctx)
		if err != nil {
			return err
		}
		t.workers = append(t.workers, &textWorker{Copy: copied, Runner: on})
	}
	return nil
}

func (t *textSource) close() {
	for _, w := range t.workers {
		_ = w.Copy.Close() // if this fails, a later build removes the leftover files
	}
}

// build builds the program with the given edits, unless that was the latest build.
func (w *textWorker) build(ctx context.Context, t *textSource, edits []edit, quick bool) error {
	if quick = quick && w.Optimizes(); slices.Equal(w.edits, edits) && w.quick == quick {
		return nil
	}
	files := map[string]string{}
	lastFirst := slices.SortedFunc(slices.Values(edits), func(a, b edit) int { return b.Start - a.Start })
	for name, lines := range t.files {
		for _, one := range lastFirst {
			if one.File == name {
				lines = slices.Concat(lines[:one.Start], t.edits[one.ID].lines, lines[one.End:])
			}
		}
		files[name] = strings.Join(lines, "\n") + "\n"
	}
	t.builds.Add(1)
	err := w.Build(ctx, w.Runner, files, quick)
	if w.edits, w.quick = edits, quick; err != nil {
		w.edits = nil
	}
	return err
}

func (t *textSource) failures(ctx context.Context, worker int, edits []edit, traces []int, all bool) ([]int, error) {
	err := t.workers[worker].build(ctx, t, edits, true)
	if errors.As(err, new(*toolchain.CompileError)) {
		if all {
			return traces, nil
		}
		return traces[:min(1, len(traces))], nil
	}
	if err != nil {
		return nil, err
	}
	return t.runOn(ctx, t.workers[worker], traces, all)
}

// runOn runs a worker's latest build, and returns the traces that fail, or the first of them.
func (t *textSource) runOn(ctx context.Context, w *textWorker, traces []int, all bool) (failing []int, _ error) {
	for _, trace := range traces {
		outcome, err := w.Run(ctx, w.Spec, t.Cases[trace].Input, t.Limits)
		if err != nil {
			return nil, err
		}
		if !t.passes(trace, outcome) {
			if failing = append(failing, trace); !all {
				break
			}
		}
	}
	return failing, nil
}

func (t *textSource) passes(trace int, outcome runner.Outcome) bool {
	return outcome.Ending == runner.Exited && outcome.ExitCode == 0 && t.isRight(trace, outcome.Stdout)
}

func (t *textSource) confirm(ctx context.Context, edits []edit, traces []int) (bool, error) {
	w := t.workers[0]
	if !w.Optimizes() {
		return true, nil // the search has already run that very build
	}
	if err := w.build(ctx, t, edits, false); err != nil {
		return false, ctx.Err()
	}
	failing, _, err := t.runEverywhere(ctx, w.Spec, traces)
	return err == nil && len(failing) == 0, err
}

// unedited returns the traces that the program fails. It also lowers the time limit to what the program
// needs, because many edits make a loop endless.
func (t *textSource) unedited(ctx context.Context) ([]int, error) {
	traces := make([]int, len(t.Cases))
	for i := range traces {
		traces[i] = i
	}
	usual := cmp.Or(t.Limits.CPU, runner.DefaultLimits().CPU)
	t.Limits.CPU, t.Limits.Wall, t.Limits.Patience = min(usual, time.Second), 0, 0
	failing, slowest, err := t.runEverywhere(ctx, t.Program.Spec, traces)
	t.Limits.CPU = min(usual, 200*time.Millisecond+4*slowest)
	return failing, err
}

// runEverywhere runs one program on all workers. It returns the traces that fail, and the most CPU time of
// a run that ended by itself.
func (t *textSource) runEverywhere(ctx context.Context, spec runner.Spec, traces []int) (failing []int, slowest time.Duration, failure error) {
	var lock sync.Mutex
	hangs := 0
	inParallel(len(t.workers), func(worker int) bool {
		lock.Lock()
		defer lock.Unlock()
		if len(traces) == 0 || failure != nil || hangs >= maxHangs {
			return false
		}
		trace := traces[0]
		traces = traces[1:]
		lock.Unlock()
		outcome, err := t.workers[worker].Run(ctx, spec, t.Cases[trace].Input, t.Limits)
		lock.Lock()
		if failure = cmp.Or(failure, err); !t.passes(trace, outcome) {
			failing = append(failing, trace)
		}
		if outcome.Ending == runner.Exited || outcome.Ending == runner.Signaled {
			slowest = max(slowest, outcome.CPU)
		} else {
			hangs++
		}
		return true
	})
	return slices.Sorted(slices.Values(append(failing, traces...))), slowest, failure
}
