package grader

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"isrgrade/grader/internal/explain"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
)

// A run can mislead for two reasons: it was warm, or the machine had a fault. Neither makes a program print exactly
// what known mistakes print. So one rule covers both: any other failure counts only if it repeats in a fresh process,
// after a sample of the passes has. A fault of the machine that lasts from a failure to its repetition fails that
// sample too.

// ErrUnconfirmed reports that the run of a case did not repeat in a fresh process. The program must be graded again,
// without warm runs.
var ErrUnconfirmed = errors.New("a run did not repeat in a fresh process")

// A Rebuild builds the program again, since a fault of the machine may have spoiled its first build.
type Rebuild func(context.Context) (Program, error)

// Confirm repeats the doubtful runs, and returns the runs with fresh ones in place of the warm ones that it
// repeated. The argument rebuild is nil if no grade is at stake. Then only warm runs are doubted, and of their
// failures only those that a report shows.
func (g *Grading) Confirm(ctx context.Context, runs Runs, rebuild Rebuild) (Runs, error) {
	if trial.FirstJudgeError(runs.all) != nil {
		return runs, nil
	}
	defer debuglog.Phase(ctx, "confirm")()
	program, failures := g.program, g.doubtfulFailures(runs.all, rebuild != nil)
	// A spoiled build does not print well-formed replies and exit normally.
	if rebuild != nil && slices.ContainsFunc(failures, func(i int) bool { return !mayBeMistake(runs.all[i]) }) {
		var err error
		if program, err = rebuild(ctx); err != nil {
			return runs, err
		}
	}
	confirmed := Runs{slices.Clone(runs.all), runs.stopped, runs.edited}
	for _, indices := range [][]int{g.sampleOfPasses(runs.all, rebuild != nil && len(failures) > 0), failures} {
		if err := g.repeat(ctx, program, confirmed.all, indices); err != nil {
			return runs, err
		}
	}
	return confirmed, nil
}

// doubtfulFailures returns the indices of the failures to repeat. The first warm one is a sample of those that known
// mistakes reproduce.
func (g *Grading) doubtfulFailures(runs []trial.Run, isGrade bool) []int {
	var failures []int
	shown := trial.FirstOfEachKind(runs)
	sample := slices.IndexFunc(runs, func(r trial.Run) bool { return r.Failed() && g.warm.Served(r.Input) })
	for i := range runs {
		isShown := g.options.EvidenceForAll || slices.Contains(shown, i) || i == sample
		if runs[i].Failed() && (isGrade || isShown && g.warm.Served(runs[i].Input)) {
			failures = append(failures, i)
		}
	}
	if !slices.ContainsFunc(failures, func(i int) bool { return mayBeMistake(runs[i]) }) {
		return failures
	}
	known := g.suite.analyzed.ClosestMistakes(trial.Filter(g.suite.analyzed.UsableRuns(runs), func(r trial.Run) bool { return !r.Failed() || mayBeMistake(r) }))
	return slices.DeleteFunc(failures, func(i int) bool {
		return i != sample && mayBeMistake(runs[i]) && slices.Equal(runs[i].Replies, g.suite.engine().Lines(known.Set, runs[i].Trace))
	})
}

// mayBeMistake reports whether a run failed by its replies alone.
func mayBeMistake(r trial.Run) bool {
	return r.Verdict == result.WrongAnswer && len(r.Replies) > 0 && !r.HasNonRuleFault()
}

// sampleOfPasses returns the indices of the warm passes to repeat: the visible one of median length, and the
// longest, which is a hidden one if there is any. If required is set, it falls back on passes that were not warm.
func (g *Grading) sampleOfPasses(runs []trial.Run, required bool) []int {
	var visible, hidden, fresh []int
	for i := range runs {
		switch {
		case runs[i].Failed():
		case !g.warm.Served(runs[i].Input):
			fresh = append(fresh, i)
		case runs[i].Hidden:
			hidden = append(hidden, i)
		default:
			visible = append(visible, i)
		}
	}
	byLength := func(a, b int) int { return cmp.Compare(len(runs[a].Input), len(runs[b].Input)) }
	if len(visible) == 0 && required {
		visible = fresh
	}
	var sample []int
	slices.SortStableFunc(visible, byLength)
	if len(visible) > 0 {
		sample = []int{visible[len(visible)/2]}
	}
	if len(hidden) == 0 {
		hidden = visible
	}
	if len(hidden) > 0 {
		sample = append(sample, slices.MaxFunc(hidden, byLength))
	}
	return slices.Compact(sample)
}

// repeat runs some of the cases again in fresh processes. It replaces their warm runs.
func (g *Grading) repeat(ctx context.Context, program Program, runs []trial.Run, indices []int) error {
	var again []trial.Case
	for _, i := range indices {
		again = append(again, runs[i].Case)
	}
	options := g.options.withoutEarlyStop()
	options.Limits = limitsToRepeat(options.Limits, runs)
	repeated, err := runAll(ctx, g.runners, program, again, options, nil)
	if err != nil {
		return err
	}
	for k, fresh := range repeated {
		first := &runs[indices[k]]
		wasWarm := g.warm.Served(first.Input)
		if fresh.Verdict != first.Verdict || wasWarm && !g.repeatsWarmRun(fresh, first.Lines) {
			debuglog.Fallback(ctx, "a result", fmt.Sprintf("%s does not repeat in a fresh process", first.Name))
			return ErrUnconfirmed
		}
		if wasWarm {
			fresh.Outcome.Stderr = bytes.ReplaceAll(fresh.Outcome.Stderr, []byte(program.Folder), []byte(g.program.Folder))
			*first = fresh
		}
	}
	return nil
}

// repeatsWarmRun reports whether a fresh run printed the lines of a warm one, and stayed so far within the limits
// that other warm runs cannot have passed only because they were spared the start.
func (g *Grading) repeatsWarmRun(fresh trial.Run, lines []string) bool {
	return slices.Equal(fresh.Lines, lines) && g.warm.WellWithinLimits(fresh.Outcome)
}

// limitsToRepeat keeps an endless loop from using up its time twice. A case gets ten times the CPU time of
// the slowest case that ended, and at least a second.
func limitsToRepeat(limits runner.Limits, runs []trial.Run) runner.Limits {
	if !slices.ContainsFunc(runs, trial.TimedOut) {
		return limits
	}
	enough := time.Second
	for _, run := range runs {
		if !trial.TimedOut(run) {
			enough = max(enough, 10*run.Outcome.CPU, run.Outcome.Wall)
		}
	}
	limits.CPU, limits.Wall = min(limits.CPU, enough), min(limits.Wall, runner.WallFor(enough))
	return limits
}

// confirmExamples repeats the traces of a diagnosis that were run warm, and returns [ErrUnconfirmed] if one does not
// repeat. It also repeats the one trace that a program fails after it has passed every case. If that does not repeat, it
// is left out.
func (g *Grading) confirmExamples(ctx context.Context, e *explain.Experimenter, d Diagnosis, passed bool) (Diagnosis, error) {
	for _, example := range d.AddTo(result.Result{}).Examples() {
		c, err := g.suite.CounterexampleCase(example.Counterexample)
		if err != nil {
			return d, err
		}
		wasWarm := g.warm.Served(c.Input)
		if !wasWarm && !passed {
			continue
		}
		runs, err := g.experimentsOn(g.runners)(ctx, []trial.Case{c}, e.Settings)
		if err != nil {
			return d, err
		}
		first, fresh := e.Latest(c.Input), &runs[0]
		if fresh.Verdict == example.Verdict && (first == nil || slices.Equal(fresh.Lines, first.Lines)) {
			continue
		}
		debuglog.Fallback(ctx, "a trace of the diagnosis", "it does not repeat in a fresh process")
		if wasWarm {
			return d, ErrUnconfirmed
		}
		if first == nil || !mayBeMistake(*first) || fresh.Failed() && !mayBeMistake(*fresh) { // the machine may be at fault
			return Diagnosis{}, nil
		}
		return Diagnosis{Flaky: explain.NewFlaky(result.UnscoredTrace, first, fresh)}, nil
	}
	return d, nil
}
