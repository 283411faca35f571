package submission

import (
	"context"
	"runtime"
	"slices"
	"strings"
	"time"

	"isrgrade/grader/internal/analysis/locate"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// maxCrashedCases limits how many crashed cases are rerun in search of a stack trace.
const maxCrashedCases = 5

// crashLocations returns at most one location. It first builds the program with extra run-time checks, such
// as for overflow, and returns the line at which a check fails. Otherwise, if a visible case crashed, it
// returns the line that the stack trace names. If none crashed, it looks for the line of an endless loop.
// In an unfinished program it looks only at the stage to write next, which is result.Step.
func (g Grader) crashLocations(ctx context.Context, r runner.Runner, prepared toolchain.Prepared, graded result.Result) []result.Location {
	defer debuglog.Phase(ctx, "locate crash or loop")()
	rerun, fault := g.newRerun(r, prepared), ""
	if step := graded.Step; step != nil {
		graded.Counterexample = step.Counterexample
		graded.Cases = slices.DeleteFunc(slices.Clone(graded.Cases), func(caseResult result.CaseResult) bool { return !caseResult.Hidden && caseResult.Stage != step.Stage })
	}
	if rerun.Input, fault = g.smallestFailingInput(graded); rerun.Input != nil {
		if location, found := rerun.CheckedCrash(ctx); found {
			location.Fault = fault
			return []result.Location{location}
		}
	}
	if c := graded.Counterexample; graded.Step != nil && c != nil && c.Verdict == result.WrongAnswer {
		return nil // the report shows only this trace, on which the program does not crash
	}
	find := g.loopLocation
	if graded.CrashedVisibly() {
		find = g.crashLocation
	}
	location, found := find(ctx, rerun, graded)
	if !found {
		return nil
	}
	location.Fault = result.FaultCrash
	return []result.Location{location}
}

// warningLocations returns the lines of the compiler's warnings that suggest a fault. It returns none for an
// unfinished program, since a warning cannot be tied to the stage to write next.
func (g Grader) warningLocations(ctx context.Context, r runner.Runner, prepared toolchain.Prepared, graded result.Result) []result.Location {
	if graded.Step != nil {
		return nil
	}
	defer debuglog.Phase(ctx, "locate warnings")()
	return g.newRerun(r, prepared).Warnings(ctx)
}

func (g Grader) newRerun(r runner.Runner, prepared toolchain.Prepared) locate.Rerun {
	return locate.Rerun{Runner: r, Program: prepared, Limits: g.Options.Limits, BuildRoot: g.Toolchain.BuildRoot}
}

// smallestFailingInput returns the input and the key of the first finding with a wrong answer or a crash. If there is
// none, it returns the input of the first such visible case, or nil.
func (g Grader) smallestFailingInput(r result.Result) (input []byte, fault string) {
	isWrongOrCrashed := func(verdict result.Verdict) bool {
		return verdict == result.WrongAnswer || verdict == result.RunTimeError
	}
	faults, traces := g.faultExamples(r, true /* skipOutput */)
	for i, f := range faults {
		if isWrongOrCrashed(f.Example.Verdict()) {
			return traces[i].Input, f.Key
		}
	}
	for _, caseResult := range r.Cases {
		if !caseResult.Hidden && isWrongOrCrashed(caseResult.Verdict) && caseResult.Evidence != nil {
			return g.inputOf(caseResult), ""
		}
	}
	return nil, ""
}

// crashLocation returns the line at which the program crashes. It runs the crashed cases again to get the
// whole stack trace: the result keeps only the last lines of standard error, but most runtimes print the
// innermost frame first. It makes at most one debug build.
func (g Grader) crashLocation(ctx context.Context, rerun locate.Rerun, r result.Result) (result.Location, bool) {
	crashed := slices.DeleteFunc(slices.Clone(r.Cases), func(caseResult result.CaseResult) bool {
		return caseResult.Hidden || caseResult.Verdict != result.RunTimeError || caseResult.Evidence == nil
	})
	// The report shows the crash that was examined, and an earlier case may crash on another line.
	isExamined := func(c result.CaseResult) bool { return r.Crash != nil && c.Name == r.Crash.Case }
	crashed = crashed[max(0, slices.IndexFunc(crashed, isExamined)):]
	// If the program passed every case, it crashed on an extra trace that is worth no points. That trace is in rerun.Input.
	if r.Verdict == result.Accepted {
		trace := strings.Split(strings.TrimSuffix(string(rerun.Input), "\n"), "\n")
		crashed = []result.CaseResult{{Evidence: &result.Evidence{Trace: trace}}}
	}
	for _, caseResult := range crashed[:min(len(crashed), maxCrashedCases)] {
		if rerun.Input = g.inputOf(caseResult); rerun.Input != nil {
			location, found, signaled := rerun.Crash(ctx)
			if found {
				return location, true
			}
			if signaled && rerun.Program.HasDebugBuild() {
				return rerun.DebugCrash(ctx)
			}
		}
		if location, found := rerun.CrashIn(strings.Join(caseResult.Evidence.Stderr, "\n")); found {
			return location, true
		}
	}
	return result.Location{}, false
}

// loopLocation returns a line of the endless loop in the first visible case that timed out while using the
// CPU. It skips cases in which the program slept or was blocked, because rerunning one would only wait for
// the time limit again.
func (g Grader) loopLocation(ctx context.Context, rerun locate.Rerun, r result.Result) (result.Location, bool) {
	minCPU := rerun.Limits.CPU / 5 // a program that used less was mostly waiting
	for _, caseResult := range r.Cases {
		isUnmeasured := runtime.GOOS == "windows" && caseResult.CPUMS == 0 // Wine, for example, reports no CPU time
		waited := time.Duration(caseResult.CPUMS)*time.Millisecond < minCPU && !isUnmeasured
		if caseResult.Hidden || caseResult.Verdict != result.TimeLimitExceeded || waited {
			continue
		}
		if rerun.Input = g.inputOf(caseResult); rerun.Input != nil {
			return rerun.Loop(ctx)
		}
	}
	return result.Location{}, false
}

// inputOf returns the input of a visible case that failed, or nil. It takes the input from the case's evidence if it can, and
// otherwise from the suite. The evidence lacks the input if the trace is long, or if the program failed after its last reply,
// such as at the end of the input.
func (g Grader) inputOf(caseResult result.CaseResult) []byte {
	if caseResult.Evidence != nil && len(caseResult.Evidence.Trace) > 0 {
		return []byte(strings.Join(caseResult.Evidence.Trace, "\n") + "\n")
	}
	visible, _ := g.Suite.VisibleCases() // after an error the list is empty, and no location is reported
	if at := slices.IndexFunc(visible, func(c trial.Case) bool { return c.Name == caseResult.Name }); at >= 0 {
		return visible[at].Input
	}
	return nil
}
