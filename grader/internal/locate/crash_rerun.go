package locate

import (
	"cmp"
	"context"
	_ "embed"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

//go:embed support/debug.c
var debugSupport string

// Rerun runs a program again on a case that it failed, to find where it crashes or loops.
// A run or build that fails, for instance for lack of a tool, gives no location.
type Rerun struct {
	Runner    runner.Runner
	Program   toolchain.Prepared
	Limits    runner.Limits
	BuildRoot string // as in toolchain.Options
	Input     []byte
}

// Crash returns the line that the program's stack trace names. It also reports whether a
// signal killed the program, in which case DebugCrash may know more.
func (r Rerun) Crash(ctx context.Context) (location grader.Location, found, signaled bool) {
	outcome, err := r.Runner.Run(ctx, r.Program.Spec, r.Input, r.Limits)
	if err != nil {
		debuglog.Fallback(ctx, "rerun of the crash", err)
		return grader.Location{}, false, false
	}
	location, found = Crash(r.Program.Folder, string(outcome.Stderr))
	return location, found, outcome.Ending == runner.Signaled
}

// DebugCrash returns the line at which a debug build of a C, C++ or Rust program crashes.
func (r Rerun) DebugCrash(ctx context.Context) (grader.Location, bool) {
	return firstOwnFrame(r.Program.Folder, r.debugFrames(ctx))
}

// debugFrames builds the program with debug.c and runs it with further variables.
func (r Rerun) debugFrames(ctx context.Context, env ...string) []stackFrame {
	if !r.Program.HasDebugBuild() {
		debuglog.Fallback(ctx, "debug build", "there is none for this program")
		return nil
	}
	return addr2lineFrames(r.withFile(ctx, "support.c", debugSupport, func(file string) string {
		spec, err := r.Program.DebugBuild(ctx, r.Runner, filepath.Dir(file))
		if err != nil {
			debuglog.Fallback(ctx, "debug build", err)
			return ""
		}
		spec.Env = slices.Concat(spec.Env, env)
		return r.stderr(ctx, spec)
	}))
}

// addr2lineFrames reads what debug.c prints: a stack, or the lines of a loop, which it sorts.
func addr2lineFrames(stderr string) []stackFrame {
	at := strings.LastIndex(stderr, "\nisrgrade: ")
	if at < 0 {
		return nil
	}
	frames := framesMatching(`(?m)^(/.+):(\d+)(?: \(discriminator \d+\))?$`, stderr[at:])
	for i := range frames {
		frames[i].file = path.Clean(frames[i].file)
	}
	if strings.HasPrefix(stderr[at:], "\nisrgrade: loop\n") {
		slices.SortStableFunc(frames, func(a, b stackFrame) int { return cmp.Compare(a.number(), b.number()) })
	}
	return frames
}

// withFile calls run with the path of a file in a temporary folder of its own.
func (r Rerun) withFile(ctx context.Context, name, text string, run func(file string) string) string {
	folder, err := toolchain.NewTempFolder(r.BuildRoot, "build")
	if err != nil {
		debuglog.Fallback(ctx, "rerun with "+name, err)
		return ""
	}
	defer func() { _ = folder.Remove() }() // the next build removes what is left
	file := filepath.Join(folder.Path, name)
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		debuglog.Fallback(ctx, "rerun with "+name, err)
		return ""
	}
	return run(file)
}

func (r Rerun) stderr(ctx context.Context, spec runner.Spec) string {
	outcome, err := r.Runner.Run(ctx, spec, r.Input, r.Limits)
	if err != nil {
		debuglog.Fallback(ctx, "instrumented rerun", err)
		return ""
	}
	debuglog.Log(ctx, "instrumented rerun", "ending", outcome.Ending, "exit", outcome.ExitCode, "stderr", string(outcome.Stderr))
	return string(outcome.Stderr)
}
