package sourceline

import (
	"cmp"
	_ "embed"
	"path"
	"slices"
	"strings"
)

// NativeSupport is C source code to link into a debug build of a program. The program must be compiled
// so that every basic block calls __sanitizer_cov_trace_pc, which this code defines. The code prints
// source locations when the program crashes or is stuck in a loop.
//
//go:embed support/debug.c
var NativeSupport string

// NativeStack parses the output of [NativeSupport], which is either a stack trace or the lines of a
// loop. It sorts the lines of a loop by line number.
func NativeStack(stderr string) []Frame {
	at := strings.LastIndex(stderr, "\nisrgrade: ") // the heading that NativeSupport prints
	if at < 0 {
		return nil
	}
	frames := framesMatching(`(?m)^(/.+):(\d+)(?: \(discriminator \d+\))?$`, stderr[at:])
	for i := range frames {
		frames[i].File = path.Clean(frames[i].File)
	}
	if strings.HasPrefix(stderr[at:], "\nisrgrade: loop\n") {
		slices.SortStableFunc(frames, func(a, b Frame) int { return cmp.Compare(a.Line, b.Line) })
	}
	return frames
}

// IsStackOverflow reports whether the output of [NativeSupport] says that the program's stack overflowed.
func IsStackOverflow(stderr string) bool {
	return strings.Contains(stderr, "\nisrgrade: stack overflow\n")
}

// NativeLoop is the [LoopFinder] for compiled languages whose programs can be built with
// [NativeSupport].
func NativeLoop(p Program) []Frame {
	spec, ok := p.DebugBuild()
	if !ok {
		return nil
	}
	spec.Env = append(slices.Clone(spec.Env), "ISRGRADE_LOOP=1")
	return NativeStack(p.Run(spec))
}
