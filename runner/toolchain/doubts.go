package toolchain

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file settles a doubt about which files make up a program or, if it cannot, reports the doubt.

// withCMake lets CMake build the project around a main file, if the build without CMake has failed or is in doubt. It returns
// that first build if CMake is missing or fails. The project must be in the folder root, unless root is "".
func (p *preparer) withCMake(ctx context.Context, submission Submission, main, root string, first Compiled) Compiled {
	project, found := recipe.CMakeProject(main, root)
	failed := build.Rejection(first.err)
	if !found || first.inputs == nil || first.err != nil && failed == nil || first.common.Language == recipe.MakefileName {
		return first
	}
	lacksNDEBUG := !p.isRelease && recipe.MayNeedNDEBUG(project)
	if lacksNDEBUG && recipe.IsPlainRelease(project) { // a direct build can be edited in the search for the line
		_ = first.Close() // if this fails, a later build removes the leftover files
		release := *p
		release.isRelease = true
		return release.compilePath(ctx, submission)
	}
	setsDefinitions := lacksNDEBUG || recipe.SetsDefinitions(project)
	if failed == nil && !first.common.hasRivals && !setsDefinitions {
		return first
	}
	second := p.buildByCMake(ctx, submission, cmp.Or(root, project), project, main)
	problem, _ := errors.AsType[*CompileError](second.err)
	usage, _ := errors.AsType[*failure.UsageError](second.err)
	// If the sources compile in neither build, the errors of the student's own build are the ones to show. So they are if a header
	// is missing, which CMake may have been meant to generate.
	hasBetterErrors := failed != nil && !first.inputs.isDeclared && problem != nil && (slices.Contains(problem.Command, "--build") || missingHeader.Match(failed.Output))
	reason := "CMake could not build the project"
	switch {
	case errors.Is(second.err, recipe.ErrNotInProject):
		return first
	case problem == nil && usage == nil, hasBetterErrors:
		_ = first.Close() // if this fails, a later build removes the leftover files
		return second
	case usage != nil && usage.Machine:
		reason = "CMake is not installed"
	}
	if failed != nil && first.inputs.isDeclared && !setsDefinitions { // CMake would compile the same sources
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

// buildByCMake builds a project as it is, or else with the installed version of CMake as its minimum. An IDE writes its own version there,
// which is often newer.
func (p *preparer) buildByCMake(ctx context.Context, submission Submission, root, project, main string) Compiled {
	built := p.copyAndBuild(ctx, submission, recipe.ByCMake(root, project, main, ""))
	if failed := build.Rejection(built.err); failed != nil && recipe.TooOldCMake(failed.Output) != "" {
		return p.copyAndBuild(ctx, submission, recipe.ByCMake(root, project, main, recipe.TooOldCMake(failed.Output)))
	}
	return built
}

const removeOne = "Remove the one that you do not mean."

// chooseScript prefers the TypeScript sources of a package, because the JavaScript from tsc may be stale. It also returns a
// doubt and advice if the program in the other language may be the one that is meant.
func (p *preparer) chooseScript(ctx context.Context, w workspace.Dir, r recipe.Recipe) (chosen recipe.Recipe, doubt, advice string) {
	runsTypeScript := func() bool {
		_, err := p.tools.finder.Resolve(ctx, "", "", lang.TypeScript().Needs)
		return err == nil
	}
	if r.TypeScriptRecipe != nil && runsTypeScript() {
		r.Language, r.Sources = r.TypeScriptRecipe.Language, r.TypeScriptRecipe.Sources
	}
	other, isNamed := r.OtherScript(w)
	if other == "" {
		return r, "", ""
	}
	doubt = fileinfo.Relative(w.Src, r.SourcePaths(w)[0]) + " was graded, and " + other + " was not, "
	switch {
	case lang.TypeScript().MatchesFile(other) && !runsTypeScript():
		return r, doubt + "because this machine cannot run TypeScript", "Run tsc after each change, or install tsx: npm install -g tsx"
	case isNamed:
		return r, doubt + "although package.json names it", removeOne
	}
	return r, "", ""
}

// addRivals records the modules and headers that could replace those of the program. A backup raises no doubt.
func (p *Prepared) addRivals(rivals []recipe.Rival) {
	const maxNamed = 3
	p.hasRivals = len(rivals) > 0
	rivals = slices.DeleteFunc(rivals, func(r recipe.Rival) bool { return r.IsBackup })
	for _, rival := range rivals[:min(len(rivals), maxNamed)] {
		p.addDoubt(rival.String(), removeOne)
	}
}

func (p *Prepared) addDoubt(doubt, advice string) {
	p.Duplicates = append(p.Duplicates, doubt)
	p.Notes = append(p.Notes, doubt+". "+advice)
}
