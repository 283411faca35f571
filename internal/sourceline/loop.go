package sourceline

import (
	_ "embed"
	"os"
	"path/filepath"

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
	Launch  driver.Launch // the parts of Spec.Argv
	// Run runs a command on that input, confined, and returns its standard error.
	Run func(runner.Spec) string
	// DebugBuild builds the program with NativeSupport, and reports whether it could.
	DebugBuild func() (runner.Spec, bool)
}

// A LoopFinder runs a program again and returns lines of its endless loop, the best first.
type LoopFinder func(Program) []Frame

// PythonLoop traces a program that is run directly as a file or module.
func PythonLoop(p Program) []Frame {
	args, ok := p.Launch.PythonArgs()
	if !ok {
		return nil
	}
	traced := driver.Python(p.Launch.Interpreter, driver.Module{Name: "isrgrade_loop", Source: pythonLoop})
	return PythonStack(p.runAs(append(traced, args...)))
}

// JavaLoop samples the stack of the main thread. The java command compiles the sampler itself.
func JavaLoop(p Program) []Frame {
	file := filepath.Join(p.Scratch, "IsrgradeLoop.java")
	if os.WriteFile(file, []byte(javaLoop), 0o644) != nil {
		return nil
	}
	return JavaStack(p.runAs(p.Launch.Argv(file)))
}

// NodeLoop steps through the program in Node's debugger.
func NodeLoop(p Program) []Frame {
	file := filepath.Join(p.Scratch, "loop.cjs")
	if os.WriteFile(file, []byte(nodeLoop), 0o644) != nil {
		return nil
	}
	return NodeStack(p.runAs(p.Launch.Argv("--require", file)))
}

// runAs runs the program with another command.
func (p Program) runAs(argv []string) string {
	p.Spec.Argv = argv
	return p.Run(p.Spec)
}
