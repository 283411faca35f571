package build

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file builds a program that only older or newer compilers accept, and tells the student what to correct.

// compileLeniently builds r in any standard and, if the compiler rejects it, with the language's lenient flags. If those
// fail too, it returns the first error, which is the one that the student's own compiler would print.
func (b Builder) compileLeniently(
	ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool, built *Result,
) (recipe.Recipe, error) {
	usual, usualErr := b.compileInAnyStandard(ctx, w, r, tools, built)
	// Every compiler takes a .C file for C++, and the error advises another name.
	hasCapitalC := slices.ContainsFunc(r.Sources, func(name string) bool { return filepath.Ext(name) == ".C" })
	if Rejection(usualErr) == nil || hasCapitalC {
		return usual, usualErr
	}
	standards := r.Language.Standards
	isMake := r.Language.Name == recipe.MakefileName && runtime.GOOS != "windows"
	if isMake && slices.Contains(r.MakeLanguages, "C") && tools["cc"].Path != "" {
		standards = lang.Named("C").Standards
	}
	for _, flags := range standards.Lenient {
		lenient := r.WithStandard(flags, noExtraFlags)
		if isMake {
			path, err := wrapCompiler(w, tools, flags)
			if err != nil {
				return r, err
			}
			lenient.Language.BuildEnv = slices.Concat(r.Language.BuildEnv, []string{"PATH=" + path})
		}
		stats, err := b.Compile(ctx, w, lenient, tools)
		if Rejection(err) == nil {
			built.Stats = stats
			built.Rejection = Rejection(usualErr).Output
			return lenient, err
		}
	}
	return usual, usualErr
}

// wrapCompiler returns a PATH on which the C compilers get further flags. A Makefile need not use CC or CFLAGS, so there
// is no other way to pass them. They come first, so that the Makefile's own flags prevail.
func wrapCompiler(w workspace.Dir, tools map[string]installed.Tool, flags string) (string, error) {
	dir := filepath.Join(w.Root, "compilers") // no build can write here
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	path := installed.SearchPath(tools)
	quoted := "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
	for _, name := range lang.CCNeed().Candidates {
		script := fmt.Sprintf("#!/bin/sh\nPATH=%s\nexec %s %s \"$@\"\n", quoted, name, flags)
		if err := os.WriteFile(filepath.Join(dir, name), []byte(script), 0o755); err != nil {
			return "", err
		}
	}
	return dir + ":" + path, nil
}

var (
	// undeclaredCall matches what gcc and clang print about a call of an undeclared function, and captures its name.
	undeclaredCall = regexp.MustCompile(
		`(?:implicit declaration of|implicitly declaring library|call to undeclared(?: library)?)` +
			` function \W{1,3}(\w{1,40})`)
	// suggestedHeader captures the header that they advise for a function or for the type bool.
	suggestedHeader = regexp.MustCompile(
		`note: (?:include \W{0,3}|include the header |.*is defined in header \W{0,3})(<[\w/]{1,30}\.h>)`)
	firstError = regexp.MustCompile(`(?m)^(?:\./)?(.{1,80}?:\d+):\d+: error: (.{1,120}?)(?: \[-W.*)?\r?$`)
)

// Notes tells the student what some compilers reject in a program that has been built.
func (r Result) Notes() []string {
	output := string(r.Stats.Output) + string(r.Rejection)
	header := "the missing #include"
	if match := suggestedHeader.FindStringSubmatch(output); match != nil {
		header = "#include " + match[1]
	}
	if match := undeclaredCall.FindStringSubmatch(output); match != nil {
		const note = "%s is called before it is declared, which newer compilers reject. Add %s, or declare the function."
		return []string{fmt.Sprintf(note, match[1], header)}
	}
	if match := firstError.FindSubmatch(r.Rejection); match != nil {
		return []string{fmt.Sprintf("Only some compilers accept this program. Correct %s: %s", match[1], match[2])}
	}
	return nil
}
