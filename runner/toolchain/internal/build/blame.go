package build

import (
	"bytes"
	"errors"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file parses the output of a failed build, to find out what kind of error it is and which sources caused it.

// missingSymbol matches the message that a linker prints when it finds no definition of a name.
var missingSymbol = regexp.MustCompile(`undefined reference to|[Uu]ndefined symbol`)

// LacksDefinition reports whether err says that the linker found no definition of a name.
func LacksDefinition(err error) bool {
	return Rejection(err) != nil && missingSymbol.Match(Rejection(err).Output)
}

// Rejection returns the *CompileError in err if the compiler exited by itself, that is, if it rejected the program. It
// returns nil for any other error, including that of a compiler that was killed or reached a limit.
func Rejection(err error) *CompileError {
	if failed, ok := errors.AsType[*CompileError](err); ok && failed.Outcome.Ending == runner.Exited {
		return failed
	}
	return nil
}

// errorLine matches a line in which a compiler or a linker states an error. It skips indented lines, which only explain
// the error above them.
var errorLine = regexp.MustCompile(`(?m)^(?:\S.*)?(?:\berror\b|undefined reference|multiple definition|\.go[:)]).*`)

// Blamed returns those of the given sources whose names appear in the error lines of e's output.
func Blamed(e *CompileError, sources []string) []string {
	lines := strings.Join(errorLine.FindAllString(string(e.Output), -1), "\n")
	return slices.DeleteFunc(slices.Clone(sources), func(name string) bool {
		name = regexp.QuoteMeta(strings.ToValidUTF8(name, "\ufffd"))
		return !regexp.MustCompile(`(?m)(?:^|[ (])(?:\./)?` + name + `[:)]`).MatchString(lines)
	})
}

// clash matches the errors that depend on which sources are built together, such as a name that is defined twice or not at
// all.
var clash = regexp.MustCompile(`multiple definition|redeclared|already declared|duplicate|conflicting|already contains|found packages|undefined reference to|[Uu]ndefined symbol`)

// IsInMainOrItsModule reports whether the errors of e are in code that the program needs, so that leaving out sources
// cannot help. The argument blamed lists the sources, apart from the file main, that the errors name. The result is true
// if blamed is empty, or if main refers to the header or class of a blamed source. It is always false for errors such as a
// duplicate or missing definition, which a different set of sources may cure.
func IsInMainOrItsModule(e *CompileError, blamed []string, main string) bool {
	text := lang.CodeOf(main)
	isNamed := func(source string) bool {
		stem := fileinfo.Stem(source)
		isClassName := stem != strings.ToLower(stem)
		return strings.Contains(text, "/"+stem+".h") || strings.Contains(text, `"`+stem+".h") || isClassName && lang.Mentions(text, stem)
	}
	return !clash.Match(e.Output) && (len(blamed) == 0 || slices.ContainsFunc(blamed, isNamed))
}

// generatedLine matches what CMake's own Makefiles and Ninja print about their progress and their failure. Ninja
// prints the failed command on the line after FAILED.
var generatedLine = regexp.MustCompile(
	`(?m)^(?:\[ *\d+%\] |\S*make\S*: \*\*\* |-- |\[\d+/\d+\] |ninja: build stopped|FAILED: .*\n).*\n`)

// withoutGeneratedPaths removes the status lines of CMake and make from a build's output, unless nothing else would remain.
// It also makes the paths in the output relative to the program's folder.
func withoutGeneratedPaths(output []byte, w workspace.Dir) []byte {
	kept := generatedLine.ReplaceAll(output, nil)
	if len(bytes.TrimSpace(kept)) == 0 {
		kept = output
	}
	return withRelativePaths(kept, w)
}

// withRelativePaths makes the paths and file URLs in a build's output relative to the program's folder.
func withRelativePaths(output []byte, w workspace.Dir) []byte {
	address := "file:///" + strings.TrimPrefix(filepath.ToSlash(w.ProgramDir), "/") + "/"
	return []byte(strings.NewReplacer(address, "", w.ProgramDir+string(filepath.Separator), "").Replace(string(output)))
}

// FirstError returns the first error in the output of CMake or of a compiler, as one line, or "".
func FirstError(e *CompileError) string {
	// CMake wraps its message over indented lines.
	first := regexp.MustCompile(`CMake Error.*\s+.*(?:\n +\S.*)*|.*(?:\berror\b|undefined reference).*`)
	return failure.OneLine(first.Find(e.Output))
}
