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
	maxTextSource = 64 << 10    // bytes of all files
	maxRunTime    = time.Second // of CPU
)

// textSource is the source of edits of a [Text] search.
type textSource struct {
	Text
	files    map[string][]string // the lines of each
	edits    []textEdit          // by id, the likeliest first
	workers  []*textWorker
	builds   atomic.Int64
	slowest  time.Duration // the longest run of the unedited program
	refuting []int         // the traces on which a confirmation failed

	lock   sync.Mutex
	passed map[textRun]bool
}

// A textRun identifies a run of one build.
type textRun struct {
	edits [2]edit
	quick bool
	trace int
}

// known returns the result of an earlier run, if there was one.
func (t *textSource) known(run textRun) (passed, known bool) {
	t.lock.Lock()
	defer t.lock.Unlock()
	passed, known = t.passed[run]
	return passed, known
}

func (t *textSource) runOf(edits []edit, quick bool, trace int) textRun {
	run := textRun{quick: quick && t.workers[0].Optimizes(), trace: trace}
	copy(run.edits[:], edits)
	return run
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
	edits   []edit // those of the latest build
	quick   bool
	failure error // of that build
}

// listEdits reads the program and orders its edits. It reports false if the program is too large.
func (t *textSource) listEdits() bool {
	syntax, names := t.Program.Editable()
	t.files = map[string][]string{}
	size, related := 0, relatedWords(t.Field, t.Words...)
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

// relatedWords matches the names that programs use for what decides a field of a reply, and further words.
func relatedWords(field string, words ...string) *regexp.Regexp {
	return regexp.MustCompile("(?i)" + strings.Join(append(slices.Clip(words), ""), "|") + cmp.Or(map[string]string{
		"hw":       "hw|water|high|low|min[^_i]",
		"isr":      "isr|sync|lag|caught|fetch|member",
		"leo":      "leo|end|append",
		"writable": "writ|min_?i",
		"writes":   "writ|min_?i",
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
	if quick = quick && w.Optimizes(); slices.Equal(w.edits, edits) && w.quick == quick && !errors.Is(w.failure, context.DeadlineExceeded) {
		return w.failure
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
	w.edits, w.quick, w.failure = edits, quick, w.Build(ctx, w.Runner, files, quick)
	return w.failure
}

func (t *textSource) failures(ctx context.Context, worker int, edits []edit, traces []int, all bool) (failing []int, _ error) {
	w := t.workers[worker]
	for _, trace := range traces {
		run := t.runOf(edits, true, trace)
		passed, known := t.known(run)
		if !known {
			err := w.build(ctx, t, edits, true)
			var outcome runner.Outcome
			if err == nil {
				outcome, err = w.Run(ctx, w.Spec, t.Cases[trace].Input, t.Limits)
			}
			if err != nil && !errors.As(err, new(*toolchain.CompileError)) {
				return nil, err
			}
			passed = t.record(run, err == nil, outcome)
		}
		if !passed {
			if failing = append(failing, trace); !all {
				break
			}
		}
	}
	return failing, nil
}

// record stores whether a run passed, and returns that.
func (t *textSource) record(run textRun, ran bool, outcome runner.Outcome) bool {
	passed := ran && outcome.Ending == runner.Exited && outcome.ExitCode == 0 && t.isRight(run.trace, outcome.Stdout)
	t.lock.Lock()
	defer t.lock.Unlock()
	t.passed[run] = passed
	return passed
}

func (t *textSource) confirm(ctx context.Context, edits []edit, traces []int) (bool, error) {
	if err := t.workers[0].build(ctx, t, edits, false); err != nil {
		return false, ctx.Err()
	}
	longestFirst := slices.Clone(traces) // they refute most
	slices.Reverse(longestFirst)
	failing, _, err := t.runEverywhere(ctx, t.workers[0].Spec, edits, longestFirst)
	t.refuting = append(t.refuting, failing...)
	return err == nil && len(failing) == 0, err
}

// unedited returns the traces that the program fails. It also lowers the time limit to what the program
// needs, because many edits make a loop endless.
func (t *textSource) unedited(ctx context.Context, traces []int) ([]int, error) {
	t.Limits.CPU, t.Limits.Wall, t.Limits.Patience = maxRunTime, 0, 0
	failing, slowest, err := t.runEverywhere(ctx, t.Program.Spec, nil, traces)
	t.slowest = max(t.slowest, slowest)
	t.Limits.CPU = min(maxRunTime, 200*time.Millisecond+4*t.slowest)
	return failing, err
}

// runEverywhere runs the usual build of a program on all workers, with edits only until a trace fails. It
// returns the traces that fail, and the most CPU time of a run that reached no limit.
func (t *textSource) runEverywhere(ctx context.Context, spec runner.Spec, edits []edit, traces []int) (failing []int, slowest time.Duration, failure error) {
	var lock sync.Mutex
	limits := t.Limits
	limits.CPU = maxRunTime
	inParallel(len(t.workers), func(worker int) bool {
		lock.Lock()
		if len(traces) == 0 || failure != nil || edits != nil && failing != nil {
			lock.Unlock()
			return false
		}
		run := t.runOf(edits, false, traces[0])
		traces = traces[1:]
		lock.Unlock()
		var outcome runner.Outcome
		var err error
		passed, known := t.known(run)
		if !known {
			if outcome, err = t.workers[worker].Run(ctx, spec, t.Cases[run.trace].Input, limits); err == nil {
				passed = t.record(run, true, outcome)
			}
		}
		lock.Lock()
		defer lock.Unlock()
		if failure = cmp.Or(failure, err); !passed {
			failing = append(failing, run.trace)
		}
		if outcome.Ending == runner.Exited || outcome.Ending == runner.Signaled {
			slowest = max(slowest, outcome.CPU)
		}
		return true
	})
	slices.Sort(failing)
	return failing, slowest, failure
}
