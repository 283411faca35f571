package toolchain

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"isrgrade/internal/sourceline"
	"isrgrade/runner"
)

// diagnostics are a language's optional ways to find the line at which a program is wrong. Commands
// use the placeholders of Language, and run confined with an empty {out}.
type diagnostics struct {
	// stack reads the runtime's stack traces. If it is nil, every known format is tried.
	stack sourceline.StackFormat
	// loop finds an endless loop.
	loop sourceline.LoopFinder
	// editSearch enables the search for a fix by small edits, which only Python has.
	editSearch bool
	// debugBuild are the commands that compile {program} with line tables and link in
	// {out}/support.c, which is sourceline.NativeSupport.
	debugBuild []string
	// checkedBuild compiles a {program} that stops with a stack trace at an error that the
	// usual build ignores. CheckedError is a regular expression for that error's message.
	checkedBuild, checkedError string
	// warn is the command that prints warnings, and Warnings picks those that suggest a fault.
	warn     string
	warnings sourceline.Warnings
}

// rebuild holds what is needed to compile a program again.
type rebuild struct {
	preparer preparer
	dir      buildDir
	recipe   recipe
}

// diagnostics returns the abilities of the program's language. A project with its own build
// tool, such as Cargo, has only those that need no compiler.
func (p Prepared) diagnostics() diagnostics {
	if p.rebuild != nil && p.rebuild.recipe.language.diagnostics.stack != nil {
		return p.rebuild.recipe.language.diagnostics
	}
	d := languageNamed(p.Language).diagnostics
	return diagnostics{stack: d.stack, loop: d.loop, editSearch: d.editSearch}
}

// Stack returns the frames of the stack trace that the program wrote, the innermost first.
func (p Prepared) Stack(stderr string) []sourceline.Frame {
	if read := p.diagnostics().stack; read != nil {
		return read(stderr)
	}
	return sourceline.AnyStack(stderr)
}

// LoopFinder returns the function that finds the program's endless loop, or nil.
func (p Prepared) LoopFinder() sourceline.LoopFinder { return p.diagnostics().loop }

// HasEditSearch reports whether a fix for the program can be searched for by small edits.
func (p Prepared) HasEditSearch() bool { return p.diagnostics().editSearch }

// HasDebugBuild reports whether DebugBuild applies: on Linux, to C, C++ and Rust without a
// Makefile or Cargo.
func (p Prepared) HasDebugBuild() bool {
	return runtime.GOOS == "linux" && p.diagnostics().debugBuild != nil
}

// DebugBuild compiles the program again into the folder out, confined, with line tables and without
// optimization, and returns how to run it. If out has a file support.c, it is linked in instead of
// the built-in one and must define __sanitizer_cov_trace_pc, which every basic block calls.
func (p Prepared) DebugBuild(ctx context.Context, on runner.Runner, out string) (runner.Spec, error) {
	if !p.HasDebugBuild() {
		return runner.Spec{}, errors.ErrUnsupported
	}
	if support := filepath.Join(out, "support.c"); !isFile(support) {
		if err := os.WriteFile(support, []byte(sourceline.NativeSupport), 0o644); err != nil {
			return runner.Spec{}, err
		}
	}
	for _, command := range p.diagnostics().debugBuild {
		if _, err := p.rebuild.run(ctx, on, out, command); err != nil {
			return runner.Spec{}, err
		}
	}
	return p.specIn(out), nil
}

// CheckedBuild compiles the program into the folder out so that it stops at errors that the usual
// build ignores, such as an overflow in Rust. It returns how to run it and a regular expression
// for the messages of those errors, or errors.ErrUnsupported.
func (p Prepared) CheckedBuild(ctx context.Context, on runner.Runner, out string) (spec runner.Spec, message string, err error) {
	d := p.diagnostics()
	if d.checkedBuild == "" {
		return runner.Spec{}, "", errors.ErrUnsupported
	}
	_, err = p.rebuild.run(ctx, on, out, d.checkedBuild)
	return p.specIn(out), d.checkedError, err
}

// Warnings returns the compiler's warnings that suggest a fault, the strongest first. The
// compiler runs confined and writes to the folder out.
func (p Prepared) Warnings(ctx context.Context, on runner.Runner, out string) ([]sourceline.Warning, error) {
	d := p.diagnostics()
	if d.warn == "" {
		return nil, nil
	}
	built, err := p.rebuild.run(ctx, on, out, d.warn)
	if failed := (*CompileError)(nil); errors.As(err, &failed) {
		built.Output = failed.Output // it may have warned before it failed
	}
	return d.warnings.In(string(built.Output)), err
}

// run runs a command instead of the program's build, with out as {out}.
func (b rebuild) run(ctx context.Context, on runner.Runner, out, command string) (Build, error) {
	b.preparer.runner = on
	tools, err := b.preparer.tools.finder.resolve(ctx, "", b.recipe.language.name, b.recipe.language.needs)
	if err != nil {
		return Build{}, err
	}
	b.dir.out, b.dir.cache = out, out
	b.recipe.language.build = strings.Replace(command, "{standard}", b.recipe.standard, 1)
	return b.preparer.compile(ctx, b.dir, b.recipe, tools)
}

// specIn returns how to run the {program} that was built in the folder out.
func (p Prepared) specIn(out string) runner.Spec {
	spec, usual := p.Spec, marksOf(p.rebuild.dir, p.rebuild.recipe, nil)["{program}"]
	spec.Argv, spec.Read = slices.Clone(spec.Argv), append(slices.Clone(spec.Read), out)
	if at := slices.Index(spec.Argv, usual); at >= 0 {
		spec.Argv[at] = filepath.Join(out, filepath.Base(usual))
	}
	return spec
}
