package submission

import (
	"context"

	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/driver/warm"
	"isrgrade/runner/toolchain"
)

// A workbench is what the search for the faulty line builds and runs a program with.
type workbench struct {
	grader  Grader
	runners []runner.Runner
	program toolchain.Prepared
}

// withOneCompiler returns a workbench on which all builds of a Java program share one compiler, and a function that
// ends that compiler. For another language it changes nothing.
func (w workbench) withOneCompiler(ctx context.Context) (_ workbench, stop func()) {
	if w.program.Language != "Java" {
		return w, func() {}
	}
	// The compiler's sandbox is set up once, so all builds must write below one folder.
	root, err := toolchain.NewTempFolder(w.grader.Toolchain.BuildRoot, "search")
	if err != nil {
		debuglog.Fallback(ctx, "one compiler for all builds", err)
		return w, func() {}
	}
	compiler := &warm.Recompiler{Java: w.program.Launch.Interpreter, Sources: w.program.Root, Root: root.Path}
	if open := w.grader.Options.WarmHosts(w.runners).Open; open != nil {
		if host, err := open(); err == nil {
			compiler.Host = host
		}
	}
	w.grader.Toolchain.BuildRoot = root.Path
	w.runners, w.program = compiler.Wrap(w.runners), w.program.WithCopiesIn(root.Path)
	return w, func() {
		compiler.Stop()
		if compiler.Host != nil {
			_ = compiler.Host.Close()
		}
		_ = root.Remove() // if this fails, a later build removes the leftover files
	}
}
