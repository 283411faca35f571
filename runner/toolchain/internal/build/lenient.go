package build

import (
	"context"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"

	"isrgrade/internal/textfmt"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file builds a program that only older or newer compilers accept.

// compileLeniently builds r in any standard and, if the compiler rejects it, in the lenient ways of its language. If
// those fail too, it returns the error that costs the points. A failed build leaves the copy as it was.
func (b Builder) compileLeniently(
	ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool, built *Result,
) (recipe.Recipe, error) {
	restore, err := keepCopy(w, r)
	if err != nil {
		return r, err
	}
	usual, usualErr := b.compileInAnyStandard(ctx, w, r, tools, built)
	if Rejection(usualErr) == nil || built.hasFeature {
		return usual, usualErr
	}
	if err := restore(); err != nil {
		return r, err
	}
	// Every compiler takes a .C file for C++, and the error advises another name.
	if slices.ContainsFunc(r.Sources, func(name string) bool { return filepath.Ext(name) == ".C" }) {
		return usual, usualErr
	}
	rejections := []*CompileError{Rejection(usualErr)}
	for way, err := range lenientBuilds(w, r, tools, rejections[0]) {
		if err != nil {
			return r, err
		}
		output, err := b.Compile(ctx, w, way.Recipe, tools)
		if Rejection(err) == nil {
			built.Output = output
			built.Rejection = rejections[0].Output
			built.firstRejection = built.Rejection
			return way.Recipe, err
		}
		if !way.isStrict {
			rejections = append(rejections, Rejection(err))
		}
		if err := restore(); err != nil {
			return r, err
		}
	}
	return usual, withoutForgivenErrors(rejections)
}

// A lenientBuild is another way to build a program that the compiler has rejected.
type lenientBuild struct {
	recipe.Recipe
	isStrict bool // it also rejects code that the usual build accepts, so its errors are never shown
}

// keepCopy returns a function that undoes what a build of r has done to the copy. Only a Makefile writes among the
// sources, so for other programs the function does nothing.
func keepCopy(w workspace.Dir, r recipe.Recipe) (restore func() error, err error) {
	if r.Language.Name != recipe.MakefileName {
		return func() error { return nil }, nil
	}
	kept := filepath.Join(w.Root, "fresh") // no build can write here
	restore = func() error {
		if err := workspace.Replace(w.Src, kept); err != nil {
			return err
		}
		return r.ResetTimes(w)
	}
	return restore, workspace.Replace(kept, w.Src)
}

// lenientBuilds yields the ways to build r that another compiler would accept. Each is prepared in w just before it is
// yielded. The argument usual is the error of the usual build.
func lenientBuilds(
	w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool, usual *CompileError,
) iter.Seq2[lenientBuild, error] {
	return func(yield func(lenientBuild, error) bool) {
		changed, err := useInstalledGo(w, tools["go"])
		if (changed || err != nil) && !yield(lenientBuild{Recipe: r}, err) {
			return
		}
		standards := r.Language.Standards
		if standards.Newest != "" && slices.Contains(usual.Command, standards.Newest) {
			standards.Strict = slices.Concat(standards.Lenient, standards.Strict)
			standards.Lenient = []string{standards.NewestLenient}
		}
		for _, flags := range slices.Concat(standards.Lenient, standards.Strict) {
			if !yield(lenientBuild{r.WithStandard(flags, noExtraFlags), slices.Contains(standards.Strict, flags)}, nil) {
				return
			}
		}
		if form := r.Language.LenientForm; form != nil {
			other := r
			other.Language = form(r.Language)
			// A Go module lacks the rest of its workspace, so its errors count only if the workspace could not be read.
			if !yield(lenientBuild{other, r.Language.Name == "Go" && locatedError.Match(usual.Output)}, nil) {
				return
			}
		}
		// Perl's syntax check loads the modules, which a script may name by their paths from the project's root.
		if r.Language.BuildLoadsModules && r.Language.References.LoadsFromWorkDir && r.StartLevel == 0 {
			for _, level := range r.HigherStartLevels(w) {
				above := r
				above.StartLevel = level
				if !yield(lenientBuild{Recipe: above}, nil) {
					return
				}
			}
		}
		if r.Language.Name != recipe.MakefileName || runtime.GOOS == "windows" {
			return
		}
		for _, name := range r.MakeLanguages {
			l := lang.Named(name)
			for _, flags := range slices.Concat(l.Standards.Lenient, l.Standards.Strict) {
				path, err := wrapCompiler(w, tools, l.Needs[0], flags)
				wrapped := r
				wrapped.Language.BuildEnv = slices.Concat(r.Language.BuildEnv, []string{"PATH=" + path})
				if !yield(lenientBuild{wrapped, slices.Contains(l.Standards.Strict, flags)}, err) {
					return
				}
			}
		}
	}
}

var (
	goLine    = regexp.MustCompile(`(?m)^go[ \t]+\d\S*`)
	goRelease = regexp.MustCompile(`(?m)^go(\d+\.\d+)`)
)

// useInstalledGo makes the copy of a go.mod, or of a workspace and its modules, ask for the installed version of Go. It
// reports whether that is a change.
func useInstalledGo(w workspace.Dir, compiler installed.Tool) (changed bool, err error) {
	release := goRelease.FindStringSubmatch(compiler.ProbeOutput)
	if release == nil {
		return false, nil
	}
	// The failed build may have replaced go.mod with a link, which must not lead out of the copy.
	root, err := os.OpenRoot(w.Src)
	if err != nil {
		return false, err
	}
	defer root.Close()
	module, _ := fileinfo.FindUpward(w.ProgramDir, "go.mod")
	files := []string{filepath.Join(module, "go.mod")}
	if folder, found := lang.GoWorkspace(w); found {
		isManifest := func(name string) bool { return name == "go.mod" || name == "go.work" }
		files = fileinfo.FilesBelow(folder, fileinfo.Recursive, isManifest)
	}
	for _, file := range files {
		name := fileinfo.Relative(w.Src, file)
		if info, err := root.Lstat(name); err != nil || !info.Mode().IsRegular() {
			continue
		}
		old := fileinfo.TextOf(file)
		if text := goLine.ReplaceAllString(old, "go "+release[1]); text != old {
			if err := root.WriteFile(name, []byte(text), 0o644); err != nil {
				return false, err
			}
			changed = true
		}
	}
	return changed, nil
}

// wrapCompiler returns a PATH on which a language's compilers get further flags. A Makefile need not use CC or CFLAGS,
// so there is no other way to pass them. They come first, so that the Makefile's own flags prevail.
func wrapCompiler(
	w workspace.Dir, tools map[string]installed.Tool, compiler installed.Need, flags string,
) (string, error) {
	dir := filepath.Join(w.Root, "compilers") // no build can write here
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	path := installed.SearchPath(tools)
	quoted := textfmt.POSIXWord(path)
	for _, name := range compiler.Candidates {
		script := fmt.Sprintf("#!/bin/sh\nPATH=%s\nexec %s %s \"$@\"\n", quoted, name, flags)
		if err := os.WriteFile(filepath.Join(dir, name), []byte(script), 0o755); err != nil {
			return "", err
		}
	}
	return dir + ":" + path, nil
}
