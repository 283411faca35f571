package sourceline

import (
	"cmp"
	_ "embed"
	"path"
	"slices"
	"strings"
)

// NativeSupport is C source to link into a debug build in which every basic block calls
// __sanitizer_cov_trace_pc. It prints source lines when the program crashes or loops.
//
//go:embed support/debug.c
var NativeSupport string

// NativeStack reads what NativeSupport prints: a stack, or the lines of a loop, which it sorts.
func NativeStack(stderr string) []Frame {
	at := strings.LastIndex(stderr, "\nisrgrade: ")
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

// NativeLoop is the LoopFinder of languages that have a debug build.
func NativeLoop(p Program) []Frame {
	spec, ok := p.DebugBuild()
	if !ok {
		return nil
	}
	spec.Env = append(slices.Clone(spec.Env), "ISRGRADE_LOOP=1")
	return NativeStack(p.Run(spec))
}
