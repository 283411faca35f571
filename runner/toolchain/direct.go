package toolchain

import (
	"bytes"
	"context"
	"path"
	"path/filepath"
	"slices"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/programs"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file compiles a project without its build tool. The search for a faulty line needs such a direct build, because
// it changes the compiler's flags and rebuilds many times.

// BuildTool returns the tool that built the program: "make", "CMake" or "Cargo". It returns "" for any other program.
func (p Prepared) BuildTool() string {
	if p.build == nil {
		return ""
	}
	return p.build.buildTool()
}

const toolMake, toolCMake, toolCargo = "make", "CMake", "Cargo"

func (b *buildState) buildTool() string {
	switch l := b.recipe.Language; {
	case l.Name == recipe.MakefileName:
		return toolMake
	case l.Name == recipe.CMakeName:
		return toolCMake
	case l.CompilerRole() == lang.CargoNeed().Role:
		return toolCargo
	}
	return ""
}

// DirectBuild compiles the sources of a program that has a [Prepared.BuildTool] as if they were no project. Such a
// build lacks the project's settings, so it is returned only if isSame reports that it behaves like p. The caller must
// close it. Otherwise DirectBuild returns p and false.
func (p Prepared) DirectBuild(ctx context.Context, r runner.Runner, isSame func(Prepared) bool) (Prepared, bool) {
	defer debuglog.Phase(ctx, "direct build")()
	direct := p.build.preparer
	direct.Runner = r
	direct.isRelease = recipe.MayNeedNDEBUG(p.Folder)
	for _, main := range p.mainFiles() {
		submission := Submission{Path: p.Root, Program: &Program{Name: main}, Args: p.build.args}
		compiled := direct.copyAndBuild(ctx, submission, func(w *workspace.Dir) (recipe.Recipe, string, error) {
			r, digest, err := submission.Program.CopyTo(w, p.Root, programs.SourceChoice{})
			return r.WithCargoLibrary(w), digest, err
		})
		compiled = direct.rebuild(ctx, submission, compiled)
		prepared, err := compiled.Prepare(ctx, "")
		// If another file could replace one that this build used, the project may have used the other.
		if err == nil && len(prepared.Duplicates) == 0 && isSame(prepared) {
			return prepared, true
		}
		debuglog.Fallback(ctx, "direct build of "+main, err)
		_ = compiled.Close() // if this fails, a later build removes the leftover files
	}
	return p, false
}

// mainFiles returns the sources from which the project's executable may have been built, relative to p.Root and with
// the likeliest first.
func (p Prepared) mainFiles() []string {
	const maxTried = 2
	mains := lists.Filter(programs.AllSources(p.Root), func(name string) bool {
		l, _ := lang.OfFile(name)
		file := filepath.Join(p.Root, name)
		isSpare := fileinfo.IsTestBackupOrOutput(fileinfo.Relative(p.Folder, file))
		return l.IsNative() && osfile.Within(file, p.Folder) && !isSpare && l.HasMain(fileinfo.TextOf(file))
	})
	// make and CMake print the names of the sources that they compile.
	penalties := func(name string) []bool {
		isCompiled := bytes.Contains(p.BuildOutput, []byte(fileinfo.Relative(p.Folder, filepath.Join(p.Root, name))))
		isNamedLikeProduct := fileinfo.Stem(name) == fileinfo.Stem(filepath.ToSlash(p.Spec.Argv[0]))
		return []bool{!isNamedLikeProduct && !isCompiled, !isNamedLikeProduct, path.Base(name) != "main"+path.Ext(name)}
	}
	slices.SortStableFunc(mains, func(a, b string) int { return fileinfo.ComparePenalties(penalties(a), penalties(b)) })
	return mains[:min(len(mains), maxTried)]
}
