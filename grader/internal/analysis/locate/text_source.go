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
	"isrgrade/internal/sourceedit"
	"isrgrade/internal/sourceline"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

const (
	maxTextSource = 64 << 10    // bytes of all files
	maxRunTime    = time.Second // CPU time of one run
)

// The kinds of build. A quick build has no optimization; a normal one is as for a grade.
const quickBuild, normalBuild = true, false

// textSource supplies the edits for a [TextSearch], which looks for a small edit of the source code that fixes
// a program. It lists the edits, builds edited copies of the program, runs them on traces (given by index), and
// caches the results. The edits are tried in numbered rounds, the likeliest first.
type textSource struct {
	TextSearch
	files          map[string][]string // the lines of each file
	edits          []textEdit          // by id, the likeliest first
	workers        []*textWorker
	builds         atomic.Int64
	slowest        time.Duration // the longest run of the unedited program
	refutingTraces []int         // the traces that have refuted a fix; see confirm

	lock   sync.Mutex
	passed map[textRun]bool
}

// A textRun identifies a run of one build.
type textRun struct {
	edits [2]edit // a fix has at most two
	quick bool
	trace int
}

// cached returns the result of an earlier run, if there was one.
func (t *textSource) cached(run textRun) (passed, known bool) {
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
	lines  []string // the replacement
	rank   int      // lower is likelier; see rankOf
	widens bool     // it makes an integer type wider, which helps only with large numbers
}

// Each rank of a sourceedit.Rule is split into two ranks of edits: those near a word that is related to the
// wrong output (see relatedWords), and the others.
const ranksPerRule = 2

// rankOf returns the rank of an edit of the named file. Edits of a suspected line go into the first round.
// e.Line counts from 1; e.Start and e.End are indices into the lines.
func (t *textSource) rankOf(file string, e sourceedit.Edit, related *regexp.Regexp) int {
	lines := t.files[file]
	isSuspect := func(l grader.Location) bool { return l.File == file && l.Line >= e.Line && l.Line <= e.End+1 }
	switch {
	case slices.ContainsFunc(t.Suspects, isSuspect):
		return e.Rule.Rank - ranksPerRule // at most 1, since a rule's rank is at most 3
	case slices.ContainsFunc(lines[max(0, e.Start-1):min(e.End+1, len(lines))], related.MatchString):
		return ranksPerRule * e.Rule.Rank
	}
	return ranksPerRule*e.Rule.Rank + 1
}

// round returns the round in which the edit is tried. The rules of rank 0 and 1 share the first.
func (e textEdit) round() int { return max(0, e.rank/ranksPerRule-1) }

// A textWorker builds and runs its own copy of the program.
type textWorker struct {
	*toolchain.Copy
	runner.Runner
	edits    []edit // those of the latest build
	quick    bool
	buildErr error // of that build
}

// listEdits reads the program and orders its edits. It reports false if the program is too large.
func (t *textSource) listEdits() bool {
	syntax, names := t.Program.EditableSources()
	t.files = map[string][]string{}
	size, related := 0, relatedWords(t.Field, t.Words...)
	for _, name := range names {
		text := strings.TrimSuffix(strings.Join(sourceline.ReadLines(t.Program.Folder, name), ""), "\n")
		if size += len(text); size > maxTextSource {
			return false
		}
		if text == "" {
			continue
		}
		t.files[name] = strings.Split(text, "\n")
		for _, e := range syntax.Edits(text) {
			next := textEdit{edit{File: name, Line: e.Line, Start: e.Start, End: e.End}, e.Lines, t.rankOf(name, e, related), e.Rule.Widens}
			if e.Rule.Removes {
				next.Change = grader.ChangeRemove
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

// relatedWords returns a pattern for the given words, and for the identifiers that programs usually have in the
// code that computes a field of a reply.
func relatedWords(field string, words ...string) *regexp.Regexp {
	return regexp.MustCompile("(?i)" + strings.Join(append(slices.Clip(words), ""), "|") + cmp.Or(map[string]string{
		"hw":       "hw|water|high|low|min[^_i]",
		"isr":      "isr|sync|lag|caught|fetch|member",
		"leo":      "leo|end|append",
		"writable": "writ|min_?i",
		"writes":   "writ|min_?i",
	}[strings.ToLower(field)], "hw|water|isr|sync|lag|caught"))
}

// tenDigits matches a number that may not fit into 32 bits.
var tenDigits = regexp.MustCompile(`\d{10}`)

func (t *textSource) round(_ context.Context, number int, _ []edit, failingTrace int) (edits []edit, _ error) {
	hasLargeNumber := tenDigits.MatchString(string(t.Cases[failingTrace].Input) + strings.Join(t.Cases[failingTrace].Expected, "\n"))
	for _, e := range t.edits {
		if e.round() == number && (hasLargeNumber || !e.widens) {
			edits = append(edits, e.edit)
		}
	}
	return edits, nil
}

func (t *textSource) cost() int { return int(t.builds.Load()) }

func (t *textSource) open(ctx context.Context, runners []runner.Runner) error {
	for _, r := range runners {
		copied, err := t.Program.Copy(ctx)
		if err != nil {
			return err
		}
		t.workers = append(t.workers, &textWorker{Copy: copied, Runner: r})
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
	quick = quick && w.Optimizes()
	if slices.Equal(w.edits, edits) && w.quick == quick && !errors.Is(w.buildErr, context.DeadlineExceeded) {
		return w.buildErr
	}
	files := map[string]string{}
	lastFirst := slices.SortedFunc(slices.Values(edits), func(a, b edit) int { return b.Start - a.Start })
	for name, lines := range t.files {
		for _, e := range lastFirst {
			if e.File == name {
				lines = slices.Concat(lines[:e.Start], t.edits[e.ID].lines, lines[e.End:])
			}
		}
		files[name] = strings.Join(lines, "\n") + "\n"
	}
	t.builds.Add(1)
	w.edits, w.quick, w.buildErr = edits, quick, w.Build(ctx, w.Runner, files, quick)
	return w.buildErr
}

func (t *textSource) failures(ctx context.Context, worker int, edits []edit, traces []int, findAll bool) (failing []int, _ error) {
	w := t.workers[worker]
	for _, trace := range traces {
		run := t.runOf(edits, quickBuild, trace)
		passed, known := t.cached(run)
		if !known {
			err := w.build(ctx, t, edits, quickBuild)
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
			failing = append(failing, trace)
			if !findAll {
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

// confirm reports whether the edited program passes all the traces when it is built as for a grade.
func (t *textSource) confirm(ctx context.Context, edits []edit, traces []int) (bool, error) {
	if err := t.workers[0].build(ctx, t, edits, normalBuild); err != nil {
		return false, ctx.Err()
	}
	longestFirst := slices.Clone(traces) // a long trace is the likeliest to refute a fix
	slices.Reverse(longestFirst)
	failing, _, err := t.runOnAllWorkers(ctx, t.workers[0].Spec, edits, longestFirst)
	t.refutingTraces = append(t.refutingTraces, failing...)
	return err == nil && len(failing) == 0, err
}

// originalFailures returns the traces that the program fails. It also lowers the time limit to what the program
// needs, because many edits make a loop endless.
func (t *textSource) originalFailures(ctx context.Context, traces []int) ([]int, error) {
	t.Limits.CPU, t.Limits.Wall, t.Limits.Patience = maxRunTime, 0, 0 // 0 selects the defaults
	failing, slowest, err := t.runOnAllWorkers(ctx, t.Program.Spec, nil, traces)
	t.slowest = max(t.slowest, slowest)
	const margin, slowdown = 200 * time.Millisecond, 4
	t.Limits.CPU = min(maxRunTime, margin+slowdown*t.slowest)
	return failing, err
}

// runOnAllWorkers runs a normal build of the program on the traces. If there are edits, it stops at the first
// failure. It returns the traces that fail, and the longest CPU time of a run that reached no limit.
func (t *textSource) runOnAllWorkers(ctx context.Context, spec runner.Spec, edits []edit, traces []int) (failing []int, slowest time.Duration, firstErr error) {
	var lock sync.Mutex
	limits := t.Limits
	limits.CPU = maxRunTime
	inParallel(len(t.workers), func(worker int) bool {
		lock.Lock()
		if len(traces) == 0 || firstErr != nil || edits != nil && failing != nil {
			lock.Unlock()
			return false
		}
		run := t.runOf(edits, normalBuild, traces[0])
		traces = traces[1:]
		lock.Unlock()
		var outcome runner.Outcome
		var err error
		passed, known := t.cached(run)
		if !known {
			if outcome, err = t.workers[worker].Run(ctx, spec, t.Cases[run.trace].Input, limits); err == nil {
				passed = t.record(run, true /* ran */, outcome)
			}
		}
		lock.Lock()
		defer lock.Unlock()
		firstErr = cmp.Or(firstErr, err)
		if !passed {
			failing = append(failing, run.trace)
		}
		if outcome.Ending == runner.Exited || outcome.Ending == runner.Signaled {
			slowest = max(slowest, outcome.CPU)
		}
		return true
	})
	slices.Sort(failing)
	return failing, slowest, firstErr
}
