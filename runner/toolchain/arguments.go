package toolchain

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// A program runs in an empty temporary folder, where relative paths in its arguments or in a wrapper
// script would not resolve. The functions in this file link the named files into that folder, so that
// the paths work as they do in the user's shell.

// withArguments appends words to the command in spec, and also returns the paths that must be linked
// into the program's working directory. The arguments are passed unchanged, except that paths which
// cannot be linked, such as "..", become absolute. If an argument names a file, the program may read
// that file and its folder.
func withArguments(spec runner.Spec, words []string) (runner.Spec, []string) {
	workDir, _ := os.Getwd() // if this fails, no relative path can be resolved anyway
	var linked []string
	for _, word := range words {
		absolute, err := absolutePaths([]string{word})
		if err == nil && word != "" && !strings.HasPrefix(word, "-") {
			spec.Read = append(spec.Read, fileinfo.PathToExpose(absolute[0]))
			if filepath.IsLocal(word) && absolute[0] != workDir {
				linked = append(linked, absolute[0])
			} else if !filepath.IsAbs(word) {
				word = absolute[0]
			}
		}
		spec.Argv = append(spec.Argv, word)
	}
	linked = refs.NamedInArguments(workDir, linked, spec.Argv[len(spec.Argv)-len(words):])
	spec.Read = append(spec.Read, linked...)
	return spec, linked
}

// withLinks lets the program in spec open the given paths by their names relative to folder, although it runs in an empty
// working directory. It links the first element of each relative name, and ignores paths outside folder.
func withLinks(spec runner.Spec, folder string, paths []string) runner.Spec {
	var targets []string
	for _, path := range paths {
		name, err := filepath.Rel(folder, path)
		target := filepath.Join(folder, strings.Split(filepath.ToSlash(name), "/")[0])
		if err == nil && filepath.IsLocal(name) && !slices.Contains(targets, target) {
			targets = append(targets, target)
		}
	}
	if len(targets) == 0 {
		return spec
	}
	return withLinksTo(spec, folder, targets)
}

// withScriptFiles lets a script, copied into the build folder w, find the files that it starts or loads by a
// path relative to the working directory.
func (p *preparer) withScriptFiles(
	ctx context.Context, spec runner.Spec, r recipe.Recipe, w workspace.Dir,
) (runner.Spec, error) {
	script := filepath.Join(w.ProgramDir, r.Sources[0])
	if w.CheckPathsStayInside([]string{script}) != nil {
		return spec, nil
	}
	var err error
	if lang.OfSource(script).References.IsShellScript {
		spec, err = p.withInterpretersOf(ctx, spec, script)
	}
	if root := r.StartDir(w); r.StartLevel > 0 {
		files := fileinfo.FilesBelow(root, fileinfo.Recursive, func(string) bool { return true })
		return withLinks(spec, root, files), err
	}
	loaded := refs.LoadedFromWorkDir(script, w.Src)
	if p.linkSources {
		loaded = append(loaded, fileinfo.FilesBelow(w.ProgramDir, fileinfo.Recursive, lang.OfSource(script).MatchesFile)...)
	}
	return withLinks(spec, w.ProgramDir, loaded), err
}

// withInterpretersOf adds the interpreters that a shell script mentions to the script's PATH, and makes them
// readable.
func (p *preparer) withInterpretersOf(ctx context.Context, spec runner.Spec, script string) (runner.Spec, error) {
	tools := map[string]installed.Tool{}
	for _, name := range lang.InterpretersIn(fileinfo.TextOf(script)) {
		found, err := p.tools.findNamed(ctx, name)
		if err != nil {
			return runner.Spec{}, err
		}
		if found.Path != "" {
			tools[name], spec = found, p.WithTool(spec, found)
		}
	}
	if len(tools) > 0 {
		spec.Env = append(spec.Env, "PATH="+installed.SearchPath(tools))
	}
	return spec, nil
}
