package sourceline

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// goSamples is how often a Go program is run. SIGQUIT ends it, so each run yields one stack.
const goSamples = 12

// GoLoop returns the for statements that the main goroutine is always in, the innermost first.
func GoLoop(p Program) []Frame {
	spec := p.Spec
	spec.Argv = slices.Concat([]string{"/bin/sh", "-c", `(sleep 0.06; kill -QUIT $$) & exec "$@"`, "sh"}, spec.Argv)
	spec.Env = append(slices.Clone(spec.Env), "GOMAXPROCS=1") // the dump omits what runs on other threads
	mainGoroutine := regexp.MustCompile(`(?m)^goroutine 1 .*\n(?:.+\n)+`)
	var common []Frame
	for range goSamples {
		loops := enclosingLoops(p.Folder, GoStack(mainGoroutine.FindString(p.Run(spec))))
		if common == nil {
			common = loops
		} else if loops != nil { // on a busy machine the signal may come before main
			common = slices.DeleteFunc(common, func(loop Frame) bool { return !slices.Contains(loops, loop) })
		}
	}
	return common
}

// enclosingLoops returns the for statements around the frames of a stack, the innermost first.
// Range loops are left out, since they end.
func enclosingLoops(folder string, frames []Frame) []Frame {
	var loops []Frame
	for _, frame := range slices.Backward(frames[:min(len(frames), maxFrames)]) {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, "", strings.Join(OwnLines(folder, OwnName(folder, frame.File)), ""), parser.SkipObjectResolution)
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
