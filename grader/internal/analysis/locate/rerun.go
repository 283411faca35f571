package locate

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"time"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/source/sourceline"
	"isrgrade/runner/toolchain"
)

// loopCPULimit is a safety limit for the runs that look for an endless loop, which are normally stopped
// much sooner. Java needs the longest, about two seconds.
const loopCPULimit = 5 * time.Second

// Rerun builds or runs a failing program again, to find where it crashes or loops and what its
// compiler warns of. A run or build that fails, for instance for lack of a tool, gives no location.
type Rerun struct {
	Runner    runner.Runner
	Program   toolchain.Prepared
	Limits    runner.Limits
	BuildRoot string // the folder for temporary builds, as in toolchain.Options
	Input     []byte
}

// Crash returns the line that the program's stack trace names. It also reports whether a
// signal killed the program, in which case DebugCrash may know more.
func (r Rerun) Crash(ctx context.Context) (location result.Location, found, signaled bool) {
	outcome := r.run(ctx, r.Program.Spec)
	location, found = r.CrashIn(string(outcome.Stderr))
	return location, found, outcome.Ending == runner.Signaled
}

// CrashIn returns the innermost line of the program's own files in a stack trace.
func (r Rerun) CrashIn(stderr string) (result.Location, bool) {
	return r.firstOwnFrame(result.EvidenceCrash, r.Program.Stack(stderr)...)
}

// DebugCrash returns the line at which a debug build of the program crashes.
func (r Rerun) DebugCrash(ctx context.Context) (location result.Location, found bool) {
	r.inScratch(ctx, "debug build", func(scratch string) error {
		spec, err := r.Program.DebugBuild(ctx, r.Runner, scratch)
		if err != nil {
			return err
		}
		stderr := string(r.run(ctx, spec).Stderr)
		location, found = r.firstOwnFrame(result.EvidenceCrash, sourceline.NativeStack(stderr)...)
		if sourceline.IsStackOverflow(stderr) {
			location.Message = result.StackOverflow
		}
		return nil
	})
	return location, found
}

// CheckedCrash returns the line at which the program stops when it is built with checks that
// the graded build lacks, such as those for overflow in Rust.
func (r Rerun) CheckedCrash(ctx context.Context) (location result.Location, found bool) {
	r.inScratch(ctx, "checked build", func(scratch string) error {
		spec, message, err := r.Program.CheckedBuild(ctx, r.Runner, scratch)
		if err == nil {
			stderr := string(r.run(ctx, spec).Stderr)
			location, found = r.CrashIn(stderr)
			location.Message = regexp.MustCompile(message).FindString(stderr)
		}
		return err
	})
	return location, found && location.Message != ""
}

// Loop returns a line of the loop that the program does not leave.
func (r Rerun) Loop(ctx context.Context) (location result.Location, found bool) {
	find := r.Program.LoopFinder()
	if find == nil {
		return result.Location{}, false
	}
	r.Limits.CPU, r.Limits.Wall, r.Limits.Patience = loopCPULimit, 0, 0 // 0 selects the defaults
	r.inScratch(ctx, "search for the loop", func(scratch string) (err error) {
		program := sourceline.Program{Folder: r.Program.Folder, Scratch: scratch, Spec: r.Program.Spec, Launch: r.Program.Launch}
		program.Spec.Read = append(slices.Clone(program.Spec.Read), scratch)
		program.Run = func(spec runner.Spec) string { return string(r.run(ctx, spec).Stderr) }
		program.DebugBuild = func() (spec runner.Spec, ok bool) {
			spec, err = r.Program.DebugBuild(ctx, r.Runner, scratch)
			return spec, err == nil
		}
		location, found = r.firstOwnFrame(result.EvidenceCrash, find(program)...)
		return err
	})
	return location, found
}

// Warnings returns the lines with a compiler warning that suggests a fault, the strongest first.
func (r Rerun) Warnings(ctx context.Context) (locations []result.Location) {
	r.inScratch(ctx, "compiler warnings", func(scratch string) error {
		warnings, err := r.Program.Warnings(ctx, r.Runner, scratch)
		for _, warning := range warnings {
			if location, found := r.firstOwnFrame(result.EvidenceWarning, warning.Frame); found {
				location.Message = trial.Shortened(warning.Message)
				locations = append(locations, location)
			}
		}
		return err
	})
	return locations
}

func (r Rerun) firstOwnFrame(evidence string, frames ...sourceline.Frame) (result.Location, bool) {
	line, found := sourceline.FirstProgramLine(r.Program.Folder, frames...)
	return result.Location{File: line.File, Line: line.Number, Evidence: evidence, Source: line.Text}, found
}

// inScratch calls the function do with a temporary folder, which it removes afterwards. Errors are only logged, with the
// argument step as their label.
func (r Rerun) inScratch(ctx context.Context, step string, do func(scratch string) error) {
	folder, err := toolchain.NewTempFolder(r.BuildRoot, "build")
	if err == nil {
		err = do(folder.Path)
		_ = folder.Remove() // if this fails, a later build removes the leftover files
	}
	if err != nil && !errors.Is(err, errors.ErrUnsupported) {
		debuglog.Fallback(ctx, step, err)
	}
}

// run runs a command on r.Input. It returns an empty outcome if the command could not be run.
func (r Rerun) run(ctx context.Context, spec runner.Spec) runner.Outcome {
	outcome, err := r.Runner.Run(ctx, spec, r.Input, r.Limits)
	if err != nil {
		debuglog.Fallback(ctx, "rerun", err)
		return runner.Outcome{}
	}
	debuglog.Log(ctx, "rerun", "ending", outcome.Ending, "exit", outcome.ExitCode, "stderr", string(outcome.Stderr))
	return outcome
}
