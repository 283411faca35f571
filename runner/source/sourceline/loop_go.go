package sourceline

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// goSamples is the number of times that GoLoop runs a program. SIGQUIT makes a Go program print its
// stacks and exit, so each run yields only one sample.
const goSamples = 12

// GoLoop is the [LoopFinder] for Go. It samples the stack of the main goroutine several times, and
// returns the for statements that were running in every sample, the innermost first.
func GoLoop(p Program) []Frame {
	const quitSoon = `(sleep 0.06; kill -QUIT $$) & exec "$@"` // runs the program, and sends it SIGQUIT after 60 ms
	spec := p.Spec
	spec.Argv = slices.Concat([]string{"/bin/sh", "-c", quitSoon, "sh"}, spec.Argv)
	// Use one thread, because the stack dump that SIGQUIT prints omits the goroutines that are running on other
	// threads.
	spec.Env = append(slices.Clone(spec.Env), "GOMAXPROCS=1")
	mainGoroutine := regexp.MustCompile(`(?m)^goroutine 1 .*\n(?:.+\n)+`)
	var common []Frame
	for range goSamples {
		loops := enclosingLoops(p.Folder, GoStack(mainGoroutine.FindString(p.Run(spec))))
		if common == nil {
			common = loops
		} else if loops != nil { // a sample is empty if the signal arrived before main started
			common = slices.DeleteFunc(common, func(loop Frame) bool { return !slices.Contains(loops, loop) })
		}
	}
	return common
}

// enclosingLoops returns the for statements that enclose the lines of a stack trace, the innermost
// first. It leaves out range loops, because they normally terminate.
func enclosingLoops(folder string, frames []Frame) []Frame {
	var loops []Frame
	for _, frame := range slices.Backward(frames[:min(len(frames), maxFrames)]) {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, "", strings.Join(ReadLines(folder, RelativeName(folder, frame.File)), ""), parser.SkipObjectResolution)
		if err != nil {
			continue
		}
		for node := range ast.Preorder(file) {
			if _, isLoop := node.(*ast.ForStmt); !isLoop {
				continue
			}
			if first := files.Position(node.Pos()).Line; first <= frame.Line && frame.Line <= files.Position(node.End()).Line {
				loops = append(loops, Frame{frame.File, first})
			}
		}
	}
	slices.Reverse(loops)
	return loops
}
