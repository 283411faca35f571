package toolchain

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"isrgrade/runner"
	"isrgrade/runner/source/sourceline"
	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// diagnostics returns the techniques that the program's language offers for finding the line of a fault, such as reading
// stack traces. A project that is built by its own tool, such as Cargo, gets only the techniques that need no
// recompilation. Its [Prepared.DirectBuild] has the others.
func (p Prepared) diagnostics() lang.Diagnostics {
	if p.build != nil && p.BuildTool() == "" {
		return p.build.recipe.Language.Diagnostics
	}
	d := lang.Named(p.Language).Diagnostics
	return lang.Diagnostics{ParseStack: d.ParseStack, FindLoop: d.FindLoop, EditsInInterpreter: d.EditsInInterpreter}
}

// Stack returns the frames of the stack trace that the program wrote, the innermost first.
func (p Prepared) Stack(stderr string) []sourceline.Frame {
	if read := p.diagnostics().ParseStack; read != nil {
		return read(stderr)
	}
	return sourceline.AnyStack(stderr)
}

// LoopFinder returns the function that finds the program's endless loop, or nil.
func (p Prepared) LoopFinder() sourceline.LoopFinder { return p.diagnostics().FindLoop }

// HasEditSearch reports whether the search for a small edit that fixes the program can run inside the language's
// interpreter, as it does for Python. For the languages whose sources are edited as text and rebuilt, see
// [Prepared.EditableSources].
func (p Prepared) HasEditSearch() bool { return p.diagnostics().EditsInInterpreter }

// HasDebugBuild reports whether [Prepared.DebugBuild] is supported. It is supported on Linux, for C,
// C++ and Rust programs that are not built by make or Cargo.
func (p Prepared) HasDebugBuild() bool {
	return runtime.GOOS == "linux" && p.diagnostics().DebugBuild != nil
}

// DebugBuild compiles the program again into the folder out, with line tables and without
// optimization, and returns how to run it. The compiler runs in the sandbox. The build links in the
// helper file support.c from out, and writes a default one if there is none. That file must define
// __sanitizer_cov_trace_pc, which every basic block calls.
func (p Prepared) DebugBuild(ctx context.Context, r runner.Runner, out string) (runner.Spec, error) {
	if !p.HasDebugBuild() {
		return runner.Spec{}, errors.ErrUnsupported
	}
	if support := filepath.Join(out, "support.c"); !fileinfo.IsFile(support) {
		if err := os.WriteFile(support, []byte(sourceline.NativeSupport), 0o644); err != nil {
			return runner.Spec{}, err
		}
	}
	for _, command := range p.diagnostics().DebugBuild {
		_, err := p.build.buildInto(ctx, r, out, command)
		failed, ok := errors.AsType[*CompileError](err)
		if ok && strings.Contains(string(failed.Output), "libclang_rt") {
			// Clang links its sanitizer runtime, libclang_rt, which this build does not need and which may not be
			// installed. The flag that omits the runtime is added only on this retry, because gcc rejects it.
			_, err = p.build.buildInto(ctx, r, out, command+" -fno-sanitize-link-runtime")
		}
		if err != nil {
			return runner.Spec{}, err
		}
	}
	return p.specIn(out), nil
}

// CheckedBuild compiles the program into the folder out so that it stops at errors that the usual
// build ignores, such as an overflow in Rust. It returns how to run the result, and a regular
// expression for the messages of those errors. If the language has no such build, the error is
// errors.ErrUnsupported.
func (p Prepared) CheckedBuild(ctx context.Context, r runner.Runner, out string) (spec runner.Spec, message string, err error) {
	d := p.diagnostics()
	if d.CheckedBuild == "" {
		return runner.Spec{}, "", errors.ErrUnsupported
	}
	_, err = p.build.buildInto(ctx, r, out, d.CheckedBuild)
	return p.specIn(out), d.CheckedErrorPattern, err
}

// Warnings returns the compiler's warnings that suggest a fault, the strongest first. The
// compiler runs confined and writes to the folder out.
func (p Prepared) Warnings(ctx context.Context, r runner.Runner, out string) ([]sourceline.Warning, error) {
	d := p.diagnostics()
	if d.WarningBuild == "" {
		return nil, nil
	}
	output, err := p.build.buildInto(ctx, r, out, d.WarningBuild)
	if failed, ok := errors.AsType[*CompileError](err); ok {
		output = failed.Output // the compiler may have printed warnings before it failed
	}
	return d.Warnings.Find(string(output)), err
}

// buildInto runs command in place of the program's usual build command. The placeholder {out} stands for
// the folder out.
func (b buildState) buildInto(ctx context.Context, r runner.Runner, out, command string) ([]byte, error) {
	b.preparer.Runner = r
	b.dir.Out, b.dir.Cache = out, out
	b.recipe.Language.Build = strings.Replace(command, "{standard}", b.recipe.Standard, 1)
	return b.preparer.Compile(ctx, b.dir, b.recipe, b.tools)
}

// specIn returns how to run the executable that was rebuilt in the folder out.
func (p Prepared) specIn(out string) runner.Spec {
	spec, executable := p.Spec, build.Placeholders(p.build.dir, p.build.recipe, nil)["{program}"]
	spec.Argv, spec.Read = slices.Clone(spec.Argv), append(slices.Clone(spec.Read), out)
	if at := slices.Index(spec.Argv, executable); at >= 0 {
		spec.Argv[at] = filepath.Join(out, filepath.Base(executable))
	}
	return spec
}
