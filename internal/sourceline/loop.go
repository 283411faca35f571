package sourceline

import (
	_ "embed"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/driver"
	"isrgrade/runner"
)

// Each of these stops a program that does not end and prints the line of its loop, in the
// form of the language's stack traces.
var (
	//go:embed support/loop.py
	pythonLoop string
	//go:embed support/IsrgradeLoop.java
	javaLoop string
	//go:embed support/loop.cjs
	nodeLoop string
)

// Program is a program that does not end on some input.
type Program struct {
	Folder  string // of its sources
	Scratch string // an empty folder, which Spec may read
	Spec    runner.Spec
	// Run runs a command on that input, confined, and returns its standard error.
	Run func(runner.Spec) string
	// DebugBuild builds the program with NativeSupport, and reports whether it could.
	DebugBuild func() (runner.Spec, bool)
}

// A LoopFinder runs a program again and returns lines of its endless loop, the best first.
type LoopFinder func(Program) []Frame

// PythonLoop traces a program that is run directly as a file or module.
func PythonLoop(p Program) []Frame {
	argv := p.Spec.Argv
	if len(argv) < 2 || argv[1] != "-m" && !strings.HasSuffix(argv[1], ".py") {
		return nil
	}
	traced := driver.Python(argv[0], driver.Module{Name: "isrgrade_loop", Source: pythonLoop})
	return PythonStack(p.runWith(1, traced[1:]...))
}

// JavaLoop samples the stack of the main thread. The java command compiles the sampler itself.
func JavaLoop(p Program) []Frame {
	file := filepath.Join(p.Scratch, "IsrgradeLoop.java")
	at := slices.Index(p.Spec.Argv, "-cp")
	if at < 0 || at+2 >= len(p.Spec.Argv) || os.WriteFile(file, []byte(javaLoop), 0o644) != nil {
		return nil
	}
	return JavaStack(p.runWith(at+2, file))
}

// NodeLoop steps through the program in Node's debugger.
func NodeLoop(p Program) []Frame {
	file := filepath.Join(p.Scratch, "loop.cjs")
	at := slices.IndexFunc(p.Spec.Argv, func(word string) bool { return strings.HasPrefix(word, p.Folder) })
	if at <= 0 || os.WriteFile(file, []byte(nodeLoop), 0o644) != nil {
		return nil
	}
	return NodeStack(p.runWith(at, "--require", file))
}

// runWith runs the program with words inserted into its command.
func (p Program) runWith(at int, words ...string) string {
	p.Spec.Argv = slices.Insert(slices.Clone(p.Spec.Argv), at, words...)
	return p.Run(p.Spec)
}
