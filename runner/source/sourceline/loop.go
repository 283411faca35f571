package sourceline

import (
	_ "embed"
	"os"
	"path/filepath"

	"isrgrade/runner"
	"isrgrade/runner/driver"
)

// Each of these support programs stops a program that is stuck in a loop. It then prints the line of
// the loop in the format of the language's stack traces.
var (
	//go:embed support/loop.py
	pythonLoop string
	//go:embed support/IsrgradeLoop.java
	javaLoop string
	//go:embed support/loop.cjs
	nodeLoop string
)

// A Program describes a program that does not terminate on some input, and how to run it again.
type Program struct {
	Folder  string // the folder of the program's sources
	Scratch string // an empty folder for support files, which the program is allowed to read
	Spec    runner.Spec
	Launch  driver.Launch // Spec.Argv, split into its parts
	// Run runs a command in the sandbox, with the input on which the program does not terminate. It
	// returns the command's standard error.
	Run func(runner.Spec) string
	// DebugBuild builds the program with [NativeSupport] linked in. It returns how to run the result,
	// and reports whether the build succeeded.
	DebugBuild func() (runner.Spec, bool)
}

// A LoopFinder runs a program again and returns lines of its endless loop, the most useful line first.
type LoopFinder func(Program) []Frame

// PythonLoop is the [LoopFinder] for Python. It traces the lines that the program executes. It works
// only for a program that the interpreter runs directly, as a file or a module.
func PythonLoop(p Program) []Frame {
	args, ok := p.Launch.PythonArgs()
	if !ok {
		return nil
	}
	traced := driver.Python(p.Launch.Interpreter, driver.Module{Name: "isrgrade_loop", Source: pythonLoop})
	return PythonStack(p.runAs(append(traced, args...)))
}

// JavaLoop is the [LoopFinder] for Java. It samples the stack of the main thread. The sampler is passed
// as a source file, which the java command compiles by itself.
func JavaLoop(p Program) []Frame {
	file := filepath.Join(p.Scratch, "IsrgradeLoop.java")
	if os.WriteFile(file, []byte(javaLoop), 0o644) != nil {
		return nil
	}
	return JavaStack(p.runAs(p.Launch.Argv(file)))
}

// NodeLoop is the [LoopFinder] for JavaScript. It steps through the program in Node's debugger.
func NodeLoop(p Program) []Frame {
	file := filepath.Join(p.Scratch, "loop.cjs")
	if os.WriteFile(file, []byte(nodeLoop), 0o644) != nil {
		return nil
	}
	return NodeStack(p.runAs(p.Launch.Argv("--require", file)))
}

// runAs runs the program with argv in place of its usual command, and returns its standard error.
func (p Program) runAs(argv []string) string {
	p.Spec.Argv = argv
	return p.Run(p.Spec)
}
