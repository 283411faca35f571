package submission

import (
	"context"
	"slices"
	"strings"
	"time"

	"isrgrade/grader"
	"isrgrade/grader/internal/locate"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// maxCrashedCases bounds the runs of a program that fails without a stack trace.
const maxCrashedCases = 5

// crashLocations returns the line of the first visible crash that names one or, if no visible
// case crashed, the line of an endless loop.
func (g Grader) crashLocations(ctx context.Context, r runner.Runner, prepared toolchain.Prepared, result grader.Result) []grader.Location {
	defer debuglog.Phase(ctx, "locate crash or loop")()
	rerun := locate.Rerun{Runner: r, Program: prepared, Limits: g.Options.Limits, BuildRoot: g.Toolchain.BuildRoot}
	find := g.loopLocation
	if result.CrashedVisibly() {
		find = g.crashLocation
	}
	if location, found := find(ctx, rerun, result); found {
		return []grader.Location{location}
	}
	return nil
}

// crashLocation runs crashed cases again, because the evidence has only the last lines of
// stderr and most runtimes print the innermost frame first. It makes one debug build at most.
func (g Grader) crashLocation(ctx context.Context, rerun locate.Rerun, result grader.Result) (grader.Location, bool) {
	crashed := slices.DeleteFunc(slices.Clone(result.Cases), func(one grader.CaseResult) bool {
		return one.Hidden || one.Verdict != grader.RunTimeError || one.Evidence == nil
	})
	for _, one := range crashed[:min(len(crashed), maxCrashedCases)] {
		if rerun.Input = g.inputOf(one); rerun.Input != nil {
			location, found, signaled := rerun.Crash(ctx)
			if found {
				return location, true
			}
			if signaled && rerun.Program.HasDebugBuild() {
				return rerun.DebugCrash(ctx)
			}
		}
		if location, found := locate.Crash(rerun.Program.Folder, strings.Join(one.Evidence.Stderr, "\n")); found {
			return location, true
		}
	}
	return grader.Location{}, false
}

// loopLocation looks at the first visible case that used up its time by computing. A program
// that sleeps or is blocked would make us wait as long again.
func (g Grader) loopLocation(ctx context.Context, rerun locate.Rerun, result grader.Result) (grader.Location, bool) {
	for _, one := range result.Cases {
		if one.Hidden || one.Verdict != grader.TimeLimitExceeded || time.Duration(one.CPUMS)*time.Millisecond < rerun.Limits.CPU/2 {
			continue
		}
		if rerun.Input = g.inputOf(one); rerun.Input != nil {
			return rerun.Loop(ctx)
		}
	}
	return grader.Location{}, false
}

// inputOf returns the input of a visible case that failed, or nil. The evidence lacks it if the
// trace is long, or if the program failed after its last reply, such as at the end of the input.
func (g Grader) inputOf(one grader.CaseResult) []byte {
	if one.Evidence != nil && len(one.Evidence.Trace) > 0 {
		return []byte(strings.Join(one.Evidence.Trace, "\n") + "\n")
	}
	visible, _ := g.Suite.VisibleCases() // without them there is no location
	if at := slices.IndexFunc(visible, func(c trial.Case) bool { return c.Name == one.Name }); at >= 0 {
		return visible[at].Input
	}
	return nil
}
