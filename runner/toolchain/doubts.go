package toolchain

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file handles submissions in which it is unclear which files make up the program: CMake projects, packages with both
// JavaScript and TypeScript sources, and C or C++ programs with several versions of a file. If the question cannot be
// settled, the result gets a doubt, a sentence in Prepared.Duplicates that warns that the wrong files may have been
// graded.

// directOrByCMake builds a program by calling direct, by CMake, or both; see [preparer.withCMake]. CMake comes first
// for a project with C++ modules, since it knows the order in which they must be compiled.
func (p *preparer) directOrByCMake(
	ctx context.Context, submission Submission, main, root string, direct func() Compiled,
) Compiled {
	project, found := recipe.CMakeProject(main, root)
	if !found || !recipe.HasModules(project) {
		return p.withCMake(ctx, submission, main, root, direct())
	}
	first := p.buildByCMake(ctx, submission, cmp.Or(root, project), project, main)
	if errors.Is(first.err, recipe.ErrNotInProject) {
		return direct()
	}
	if !IsRefusal(first.err) {
		return first
	}
	// The main file may not need the modules.
	if second := direct(); !IsRefusal(second.err) {
		return p.withCMake(ctx, submission, main, root, second)
	}
	return first
}

// withCMake decides whether a C or C++ program in a CMake project must be built again, this time by CMake, and returns the
// build to use. The argument first is the direct build, in which isrgrade called the compiler itself. CMake is tried if
// that build failed, if another file could replace one that it used, or if the project may define macros. If CMake is
// missing or fails too, withCMake usually returns first, with a warning that CMakeLists.txt was not applied. The project
// is looked for in the folders above the file main, but no higher than root, unless root is "".
func (p *preparer) withCMake(ctx context.Context, submission Submission, main, root string, first Compiled) Compiled {
	project, found := recipe.CMakeProject(main, root)
	failed := build.Rejection(first.err)
	if !found || first.inputs == nil || first.err != nil && failed == nil || first.common.Language == recipe.MakefileName {
		return first
	}
	lacksNDEBUG := !p.isRelease && recipe.MayNeedNDEBUG(project)
	// A simple release build needs no CMake: compile it directly again, with NDEBUG defined. That is preferable, because
	// the search for the faulty line can edit and rebuild only a program that was compiled directly.
	if lacksNDEBUG && recipe.IsPlainRelease(project) {
		_ = first.Close() // if this fails, a later build removes the leftover files
		release := *p
		release.isRelease = true
		return release.compilePath(ctx, submission)
	}
	setsDefinitions := lacksNDEBUG || recipe.SetsDefinitions(project)
	if failed == nil && !first.common.hasAlternatives && !setsDefinitions {
		return first
	}
	second := p.buildByCMake(ctx, submission, cmp.Or(root, project), project, main)
	problem, _ := errors.AsType[*CompileError](second.err)
	usage, _ := errors.AsType[*failure.UsageError](second.err)
	// If both builds fail, show CMake's errors in two cases. If CMake got as far as compiling, its errors are those that
	// the student sees too. If the direct build missed a header, CMake may have been meant to generate that header.
	hasBetterErrors := failed != nil && !first.inputs.isListedByCMake && problem != nil && (slices.Contains(problem.Command, "--build") || missingHeader.Match(failed.Output))
	reason := "CMake could not build the project"
	switch {
	case errors.Is(second.err, recipe.ErrNotInProject):
		return first
	case problem == nil && usage == nil, hasBetterErrors:
		_ = first.Close() // if this fails, a later build removes the leftover files
		return second
	case usage != nil && usage.Machine && recipe.NeedsNinja(project):
		reason = "CMake or Ninja is not installed"
	case usage != nil && usage.Machine:
		reason = "CMake is not installed"
	}
	// The direct build failed with the very sources that CMakeLists.txt names, so CMake would do no better, and no warning
	// is needed.
	if failed != nil && first.inputs.isListedByCMake && !setsDefinitions {
		return first
	}
	doubt, advice := "CMakeLists.txt was not applied, because "+reason, "It may choose other sources or define macros."
	if problem != nil && build.FirstError(problem) != "" {
		advice = "The error was: " + build.FirstError(problem)
	}
	if failed != nil {
		failed.Remark = strings.TrimSpace(failed.Remark + " " + doubt + ". " + advice)
	}
	first.common.addDoubt(doubt, advice)
	return first
}

var missingHeader = regexp.MustCompile(`fatal error: .*(?:No such file|file not found)`)

// buildByCMake builds a project with CMake. If the project requires a newer CMake than the installed one, it tries again
// with that requirement lowered in the copy. An IDE writes its own version of CMake into cmake_minimum_required, and that
// version is often newer than this machine's.
func (p *preparer) buildByCMake(ctx context.Context, submission Submission, root, project, main string) Compiled {
	built := p.copyAndBuild(ctx, submission, recipe.ByCMake(root, project, main, ""))
	if failed := build.Rejection(built.err); failed != nil && recipe.TooOldCMake(failed.Output) != "" {
		return p.copyAndBuild(ctx, submission, recipe.ByCMake(root, project, main, recipe.TooOldCMake(failed.Output)))
	}
	return built
}

const removeOne = "Remove the one that you do not mean."

// chooseScript chooses between the JavaScript and the TypeScript version of a Node.js program. It prefers TypeScript if
// this machine can run it, because the JavaScript that tsc generated may be out of date. If the student may have meant the
// file that was not chosen, it also returns a warning (doubt) and advice on what to do.
func (p *preparer) chooseScript(ctx context.Context, w workspace.Dir, r recipe.Recipe) (chosen recipe.Recipe, doubt, advice string) {
	if source := r.TypeScriptRecipe; source != nil && p.runsTypeScript(ctx, w, source.SourcePaths(w)[0]) {
		r.Language, r.Sources = source.Language, source.Sources
	}
	other, isNamed := r.OtherScript(w)
	if other == "" {
		return r, "", ""
	}
	doubt = fileinfo.Relative(w.Src, r.SourcePaths(w)[0]) + " was graded, and " + other + " was not, "
	switch {
	case lang.TypeScript().MatchesFile(other) && !p.runsTypeScript(ctx, w, filepath.Join(w.Src, other)):
		return r, doubt + "because it needs tsx", "Run tsc after each change, or install tsx: npm install -g tsx"
	case isNamed:
		return r, doubt + "although package.json names it", removeOne
	}
	return r, "", ""
}

// commonJSName matches the names that tsx provides even in a file with import statements, and Node.js does not.
var commonJSName = regexp.MustCompile(`\b(?:require|exports|__dirname|__filename)\b`)

// runsTypeScript reports whether this machine has the tools for the TypeScript program in w with the given main file.
func (p *preparer) runsTypeScript(ctx context.Context, w workspace.Dir, main string) bool {
	if _, err := p.Finder.Resolve(ctx, "", "", []installed.Need{lang.EsbuildNeed()}); err == nil {
		return true
	}
	l := lang.TypeScript()
	if commonJSName.MatchString(l.Masked(l.CodeBelow(w.Src))) {
		return false
	}
	_, err := p.Build(ctx, w, recipe.Recipe{Language: l, Sources: []string{fileinfo.Relative(w.ProgramDir, main)}}, "")
	return err == nil
}

// addAlternatives warns of C or C++ sources and headers that the build left out, although they could replace a file that it
// used. Files that are named like a backup or a test cause no warning, but still set p.hasAlternatives.
func (p *Prepared) addAlternatives(alternatives []recipe.Alternative) {
	const maxNamed = 3
	p.hasAlternatives = len(alternatives) > 0
	alternatives = slices.DeleteFunc(alternatives, func(r recipe.Alternative) bool { return r.IsBackup })
	for _, alternative := range alternatives[:min(len(alternatives), maxNamed)] {
		p.addDoubt(alternative.String(), removeOne)
	}
}

func (p *Prepared) addDoubt(doubt, advice string) {
	p.Duplicates = append(p.Duplicates, doubt)
	p.Notes = append(p.Notes, doubt+". "+advice)
}
