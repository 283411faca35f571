package grader

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"isrgrade/grader/internal/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/internal/lists"
	"isrgrade/runner"
)

// This file confirms a program's runs before they are scored. A run can mislead for two reasons: the machine had a fault, or
// the run was warm (see [Options.Warm]). Neither cause makes a program print exactly what mistakes of the catalogue print, so
// a failure with such output is trusted. Any other failure counts only if it happens again in a fresh process.
//
// A sample of the passed cases is rerun before the failures. If a fault of the machine lasts long enough to make a case fail
// twice, it makes that sample fail too, and so is noticed.

// ErrUnconfirmed reports that a case gave a different result when it was run again in a fresh process. The program must then
// be graded again without warm runs.
var ErrUnconfirmed = errors.New("a run did not repeat in a fresh process")

// A Rebuild builds the program again, since a fault of the machine may have spoiled its first build.
type Rebuild func(context.Context) (Program, error)

// Confirm reruns the doubtful failures and a sample of the passed cases in fresh processes, and returns [ErrUnconfirmed] if
// one gives a different result. Otherwise it returns the runs, in which each warm run that it repeated is replaced by the
// fresh one.
//
// The argument rebuild is nil if the result will not be stored as a grade. Confirm then reruns only warm runs and, of the
// failed ones, only the first and those that a report shows.
func (g *Grading) Confirm(ctx context.Context, runs Runs, rebuild Rebuild) (Runs, error) {
	if trial.FirstJudgeError(runs.all) != nil {
		return runs, nil
	}
	defer debuglog.Phase(ctx, "confirm")()
	program, failures := g.program, g.doubtfulFailures(runs.all, rebuild != nil)
	// Building is slow, so build again only if a damaged build could have caused some failure. A damaged build would not print
	// well-formed replies and exit normally.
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

// doubtfulFailures returns the indices of the failed runs that Confirm must repeat. For a grade it considers all failures, and
// otherwise only the warm ones that a report shows. It leaves out the failures whose output mistakes of the catalogue
// reproduce exactly. The first warm failure is always included, as a spot check of the warm runs.
func (g *Grading) doubtfulFailures(runs []trial.Run, isGrade bool) []int {
	var failures []int
	shown := trial.FirstOfEachKind(runs)
	sample := slices.IndexFunc(runs, func(r trial.Run) bool { return r.Failed() && g.warm.RanWarm(r.Input) })
	for i := range runs {
		// The cases that used the full time are repeated, and stand for those that were cut short.
		if runs[i].HasShortLimit && trial.TimedOut(runs[i]) {
			continue
		}
		isShown := g.options.EvidenceForAll || slices.Contains(shown, i) || i == sample
		if runs[i].Failed() && (isGrade || isShown && g.warm.RanWarm(runs[i].Input)) {
			failures = append(failures, i)
		}
	}
	if !slices.ContainsFunc(failures, func(i int) bool { return mayBeMistake(runs[i]) }) {
		return failures
	}
	isEvidence := func(r trial.Run) bool { return !r.Failed() || mayBeMistake(r) }
	known := g.suite.ClosestMistakes(lists.Filter(g.suite.UsableRuns(runs), isEvidence))
	return slices.DeleteFunc(failures, func(i int) bool {
		return i != sample && mayBeMistake(runs[i]) &&
			slices.Equal(runs[i].Replies, g.suite.Engine().Lines(known.Hypothesis, runs[i].Trace))
	})
}

// mayBeMistake reports whether a wrong rule could explain a failed run: the program exited normally and printed only
// well-formed replies, but not the expected ones.
func mayBeMistake(r trial.Run) bool {
	return r.Verdict == result.WrongAnswer && len(r.Replies) > 0 && !r.HasNonRuleFault()
}

// sampleOfPasses chooses up to two passed cases to rerun in a fresh process, and returns their indices. Among the passed warm
// runs, it takes the visible case of median length, and the longest hidden case (or the longest visible one, if none is
// hidden). If required is set and no visible case passed in a warm run, the cases that passed in fresh processes take the
// place of the visible ones.
func (g *Grading) sampleOfPasses(runs []trial.Run, required bool) []int {
	var visible, hidden, fresh []int
	for i := range runs {
		switch {
		case runs[i].Failed():
		case !g.warm.RanWarm(runs[i].Input):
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

// repeat reruns the cases with the given indices in fresh processes, and returns [ErrUnconfirmed] if one gives a different
// result. Where the first run of a case was warm, it overwrites that element of runs with the fresh run.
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
	// If the output of one case has varied, the others are no evidence that the program is deterministic.
	isSteady := slices.EqualFunc(repeated, indices, func(fresh trial.Run, i int) bool {
		return slices.Equal(fresh.Lines, runs[i].Lines)
	})
	for k, fresh := range repeated {
		first := &runs[indices[k]]
		wasWarm := g.warm.RanWarm(first.Input)
		if fresh.Verdict != first.Verdict || wasWarm && !g.repeatsWarmRun(fresh, first.Lines) {
			debuglog.Fallback(ctx, "a result", fmt.Sprintf("%s does not repeat in a fresh process", first.Name))
			return ErrUnconfirmed
		}
		if wasWarm {
			fresh.Outcome.Stderr = bytes.ReplaceAll(fresh.Outcome.Stderr, []byte(program.Folder), []byte(g.program.Folder))
			*first = fresh
		}
		first.WasRepeated = isSteady && first.Failed() && !trial.TimedOut(*first)
	}
	return nil
}

// repeatsWarmRun reports whether a run in a fresh process printed the given lines, which a warm run of the same case printed,
// and stayed well within the limits. The margin matters because a warm run does not pay for starting the interpreter: if this
// case comes close to a limit, other cases that passed warm might exceed it in a fresh process.
func (g *Grading) repeatsWarmRun(fresh trial.Run, lines []string) bool {
	return slices.Equal(fresh.Lines, lines) && g.warm.WellWithinLimits(fresh.Outcome)
}

// limitsToRepeat returns the limits for rerunning cases. If a case has timed out, it lowers the time limits, so that an
// endless loop does not use up the full time twice. The new CPU limit is at least a second, and for each case that did not
// time out it covers that case's wall time and ten times its CPU time. A limit is never raised.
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

// confirmExamples checks the example traces of a diagnosis before a report shows them. It reruns in a fresh process each
// example that had a warm run, and returns [ErrUnconfirmed] if the result differs.
//
// The argument passed says that the program passed every case, so that an example is the only sign of a fault. The example is
// then rerun even if it was not warm. If its result differs, only scored is kept, and the program is reported as flaky
// unless the machine may be to blame.
func (g *Grading) confirmExamples(
	ctx context.Context, e *diagnosis.Experimenter, d Diagnosis, scored result.Result, passed bool,
) (Diagnosis, error) {
	for _, example := range d.Examples() {
		c, err := g.suite.CounterexampleCase(example.Counterexample)
		if err != nil {
			return d, err
		}
		wasWarm := g.warm.RanWarm(c.Input)
		if !wasWarm && !passed {
			continue
		}
		runs, err := g.experimentsIn(nil)(ctx, []trial.Case{c}, e.Settings)
		if err != nil {
			return d, err
		}
		first, fresh := e.Latest(c.Input), &runs[0]
		if fresh.Verdict == example.Verdict && (first == nil || isRepeated(first, fresh, wasWarm)) {
			continue
		}
		debuglog.Fallback(ctx, "a trace of the diagnosis", "it does not repeat in a fresh process")
		if wasWarm {
			return d, ErrUnconfirmed
		}
		// A crash or malformed output that happens only once may be the machine's fault, so report nothing.
		if first != nil && mayBeMistake(*first) && (!fresh.Failed() || mayBeMistake(*fresh)) {
			scored.Flaky = diagnosis.NewFlaky(result.UnscoredTrace, first, fresh)
		}
		return Diagnosis{Result: scored}, nil
	}
	return d, nil
}

// isRepeated reports whether a fresh process has repeated the output of an earlier run. After a warm run every byte
// counts, because a difference may come from the shared interpreter.
func isRepeated(first, fresh *trial.Run, wasWarm bool) bool {
	if wasWarm {
		return slices.Equal(fresh.Lines, first.Lines)
	}
	return fresh.AnswersLike(first)
}
