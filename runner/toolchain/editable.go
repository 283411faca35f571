package toolchain

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/driver"
	"isrgrade/runner/source/sourceedit"
	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file supports the search for a faulty line. That search makes small edits to a copy of the program,
// such as changing < to <=, rebuilds it, and sees whether it then passes.

// EditableSources returns what the search for a faulty line needs: the syntax of the program's language, which has the
// patterns for small edits, and the source files to edit, relative to p.Folder and with the main file first. The syntax is
// nil if the language has no such patterns, or if the program has a [Prepared.BuildTool].
func (p Prepared) EditableSources() (*sourceedit.Syntax, []string) {
	syntax := p.diagnostics().EditSyntax
	if syntax == nil {
		return nil, nil
	}
	r := p.build.recipe
	isSource := func(name string) bool { return r.Language.MatchesFile(name) || lang.IsHeader(name) }
	files := lists.Filter(r.Sources, isSource)
	// Add the headers and imported files. An import may be too indirect to be seen, so a file that seems unused is
	// left out only if its name agrees. A folder that cannot be read has nothing to edit.
	used, _ := p.UsedSources()
	_ = fs.WalkDir(os.DirFS(p.Folder), ".", func(name string, _ fs.DirEntry, _ error) error {
		if osfile.IsDependencyFolder(path.Base(name)) {
			return fs.SkipDir
		}
		_, isUsed := used[name]
		isSpare := slices.Contains(r.UnusedSources, name) || !isUsed && fileinfo.IsTestBackupOrOutput(name)
		if isSource(name) && !isSpare {
			files = lists.AppendNew(files, name)
		}
		return nil
	})
	if r.Language.Name == "Go" {
		_, packages := p.goSources()
		syntax = syntax.WithGoPackages(packages)
	}
	return syntax, files
}

// goSources returns the files of a Go program, and the import paths of those packages of its module that it uses. The
// packages of other modules need not be read, because the allowlist refuses their import.
func (p Prepared) goSources() (files, packages []string) {
	inPackage := func(folder string) []string {
		return fileinfo.FilesBelow(folder, !fileinfo.Recursive, func(name string) bool {
			return !strings.HasSuffix(name, "_test.go")
		})
	}
	if files = p.build.recipe.SourcePaths(p.build.dir); fileinfo.IsFolder(files[0]) { // the main package
		files = inPackage(files[0])
	}
	root, found := p.build.recipe.Language.ModuleAbove(p.Folder)
	if !found || !osfile.Within(root, p.Root) {
		return files, nil
	}
	for i := 0; i < len(files); i++ {
		for _, imported := range lang.ModulePackages(root, fileinfo.TextOf(files[i])) {
			folder := strings.TrimPrefix(imported, lang.ModulePath(root)+"/")
			if slices.Contains(packages, imported) || !filepath.IsLocal(folder) {
				continue
			}
			if sources := inPackage(filepath.Join(root, folder)); sources != nil {
				files, packages = append(files, sources...), append(packages, imported)
			}
		}
	}
	return files, packages
}

// UsedSources returns the text of every source that is or may be a part of the program, by its name relative to p.Folder.
// Without a sandbox, the search for a faulty line first checks these texts for code that may be unsafe to edit and run.
// Unlike [Prepared.EditableSources], UsedSources includes libraries and leaves out tests. It reports false if a source is
// too large to be read in full.
func (p Prepared) UsedSources() (map[string]string, bool) {
	w, r := p.build.dir, p.build.recipe
	files := r.SourcePaths(w)
	if len(files) == 0 { // a build tool, such as make, chooses the sources
		return nil, true
	}
	if r.Language.Name == "Go" {
		files, _ = p.goSources()
	}
	if r.Library.Source != "" {
		files = append(files, filepath.Join(w.ProgramDir, r.Library.Source))
	}
	headers, _ := refs.Headers(w.Src, r.SourcePaths(w))
	for _, file := range files {
		files = append(files, refs.Referenced(file, w.Src).WithoutMain()...)
	}
	texts := map[string]string{}
	for _, file := range append(files, headers...) {
		if !r.Language.MatchesFile(file) && !(r.Language.HasHeaders() && lang.OfSource(file).HasHeaders()) {
			continue // a data file, not source code
		}
		text := fileinfo.TextOf(file)
		if len(text) >= fileinfo.MaxSourceText {
			return nil, false
		}
		texts[fileinfo.Relative(p.Folder, file)] = text
	}
	return texts, true
}

// Masked returns the text of a source file with its comments and strings hidden; see [lang.Language.Masked].
func Masked(file, text string) string { return lang.OfSource(file).Masked(text) }

// A Copy is a copy of a program in a build folder of its own, in which the search for a faulty line can replace sources
// and rebuild. It is not safe for concurrent use.
type Copy struct {
	Spec   runner.Spec // how to run the latest build
	Launch driver.Launch
	buildState
}

// WithCopiesIn returns the same program, whose [Prepared.Copy] makes its build folders in root.
func (p Prepared) WithCopiesIn(root string) Prepared {
	state := *p.build
	state.preparer.BuildRoot = root
	p.build = &state
	return p
}

// Copy copies the program into a new build folder. Call it only if [Prepared.EditableSources] returns a syntax.
func (p Prepared) Copy(ctx context.Context) (*Copy, error) {
	old := p.build.dir
	w, err := p.build.preparer.NewDir(ctx)
	if err != nil {
		return nil, err
	}
	if _, err := workspace.CopyFolder(old.Src, w.Src, "node_modules"); err != nil {
		return nil, errors.Join(err, w.Temp.Remove())
	}
	if _, err := os.Stat(filepath.Join(old.Src, "node_modules")); err == nil {
		// If the link cannot be created, a copy that imports an npm package fails every case. The only effect is that the
		// search for a faulty line finds no fix.
		_ = os.Symlink(filepath.Join(old.Src, "node_modules"), filepath.Join(w.Src, "node_modules"))
	}
	relocate := func(words []string) []string {
		return build.ReplacePlaceholders(words, map[string]string{old.Root: w.Root})
	}
	w.ProgramDir = relocate([]string{old.ProgramDir})[0]
	c := &Copy{Spec: p.Spec, Launch: p.Launch, buildState: *p.build}
	c.dir, c.Spec.Argv, c.Spec.Env = w, relocate(p.Spec.Argv), relocate(p.Spec.Env)
	c.Spec.Read = append(relocate(p.Spec.Read), old.Src)
	c.Launch.Flags = relocate(p.Launch.Flags)
	c.Launch.Main = relocate([]string{p.Launch.Main})[0]
	return c, nil
}

// Build replaces the text of some files and compiles the program in the sandbox. If quick is set, it
// does not optimize. The error is a *CompileError if the compiler rejects the program.
func (c *Copy) Build(ctx context.Context, r runner.Runner, files map[string]string, quick bool) error {
	folder, err := os.OpenRoot(c.dir.ProgramDir)
	if err != nil {
		return err
	}
	defer folder.Close()
	for name, text := range files {
		if err := folder.WriteFile(name, []byte(text), 0o644); err != nil {
			return err
		}
	}
	b := c.buildState
	if quick {
		b.recipe.Language = b.quickLanguage()
	}
	if b.preparer.Runner = r; b.recipe.Language.Build == "" {
		return nil
	}
	_, err = b.preparer.Compile(ctx, b.dir, b.recipe, b.tools)
	return err
}

func (b buildState) quickLanguage() lang.Language {
	l := b.recipe.Language
	l.Build = strings.NewReplacer(l.Diagnostics.QuickBuildReplacements...).Replace(l.Build)
	l.BuildEnv = slices.Concat(l.BuildEnv, l.Diagnostics.QuickBuildEnv)
	return l
}

// RunsCompiler reports whether a quick [Copy.Build] uses its runner.
func (c *Copy) RunsCompiler() bool { return c.quickLanguage().Build != "" }

// WithVariable returns c.Spec with one more environment variable, which keeps its value until the next call. A command that
// differs from the last one needs a new sandbox, which takes far longer than a run. So on Linux a shell reads the value from a file.
func (c *Copy) WithVariable(name, value string) (runner.Spec, error) {
	spec := c.Spec
	if runtime.GOOS != "linux" {
		spec.Env = append(slices.Clip(spec.Env), name+"="+value)
		return spec, nil
	}
	file := filepath.Join(c.dir.Root, "variable") // neither the build nor the program can write there
	script := fmt.Sprintf(`read %s <"$0" && export %[1]s && exec "$@"`, name)
	spec.Argv = append([]string{"/bin/sh", "-c", script, file}, spec.Argv...)
	spec.Read = append(slices.Clip(spec.Read), file)
	return spec, os.WriteFile(file, []byte(value+"\n"), 0o644)
}

// Optimizes reports whether the program's usual build differs from that of [Copy.Build] when quick is set.
func (c *Copy) Optimizes() bool { return c.recipe.Language.Diagnostics.QuickBuildReplacements != nil }

// Close removes the copy.
func (c *Copy) Close() error { return c.dir.Temp.Remove() }
