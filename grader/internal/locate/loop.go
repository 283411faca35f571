package locate

import (
	"context"
	_ "embed"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"isrgrade/grader"
	"isrgrade/runner"
)

// Each of these stops a program that does not end and prints the line of its loop, in the
// form of the language's stack traces.
var (
	//go:embed loop.py
	pythonLoop string
	//go:embed support/IsrgradeLoop.java
	javaLoop string
	//go:embed support/loop.cjs
	nodeLoop string
)

// loopCPULimit ends a run that was not stopped as planned. Java needs the most, about two seconds.
const loopCPULimit = 5 * time.Second

// Loop returns a line of the loop that the program does not leave.
func (r Rerun) Loop(ctx context.Context) (grader.Location, bool) {
	r.Limits.CPU, r.Limits.Wall, r.Limits.Patience = loopCPULimit, 0, 0
	folder, spec := r.Program.Folder, r.Program.Spec
	switch r.Program.Language {
	case "Python":
		if traced, ok := withLoopTrace(spec); ok {
			return Crash(folder, r.stderr(ctx, traced))
		}
	case "Java":
		if at := slices.Index(spec.Argv, "-cp"); at >= 0 && at+2 < len(spec.Argv) { // java compiles a source file itself
			return Crash(folder, r.withFile(ctx, "IsrgradeLoop.java", javaLoop, func(file string) string {
				spec.Argv = slices.Insert(slices.Clone(spec.Argv), at+2, file)
				spec.Read = append(slices.Clone(spec.Read), filepath.Dir(file))
				return r.stderr(ctx, spec)
			}))
		}
	case "JavaScript":
		if at := slices.IndexFunc(spec.Argv, func(word string) bool { return strings.HasPrefix(word, folder) }); at > 0 {
			return Crash(folder, r.withFile(ctx, "loop.cjs", nodeLoop, func(file string) string {
				spec.Argv = slices.Insert(slices.Clone(spec.Argv), at, "--require", file)
				spec.Read = append(slices.Clone(spec.Read), filepath.Dir(file))
				return r.stderr(ctx, spec)
			}))
		}
	case "Go":
		return firstOwnFrame(folder, r.goLoop(ctx))
	}
	return firstOwnFrame(folder, r.debugFrames(ctx, "ISRGRADE_LOOP=1"))
}

// withLoopTrace returns a command that runs the Python program of spec under loop.py. It
// reports false if spec does not run a Python file or module directly.
func withLoopTrace(spec runner.Spec) (runner.Spec, bool) {
	if len(spec.Argv) < 2 || spec.Argv[1] != "-m" && !strings.HasSuffix(spec.Argv[1], ".py") {
		return spec, false
	}
	spec.Argv = slices.Concat(spec.Argv[:1], []string{"-c", pythonLoop}, spec.Argv[1:])
	return spec, true
}
