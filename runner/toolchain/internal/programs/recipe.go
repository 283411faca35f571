package programs

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"

	"isrgrade/runner/toolchain/internal/course"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// CopyTo copies folder into the build folder w. It returns the recipe for building this program, and the digest of
// the folder's files.
func (p Program) CopyTo(w *workspace.Dir, folder string, choose SourceChoice) (recipe.Recipe, string, error) {
	if _, found, _ := course.Read(filepath.Join(folder, p.projectDir)); found && p.projectDir != "" {
		return course.Copy(*w, filepath.Join(folder, p.projectDir))
	}
	items, err := workspace.CopyFolder(folder, w.Src)
	if err != nil {
		return recipe.Recipe{}, "", err
	}
	var r recipe.Recipe
	if p.projectDir != "" {
		w.ProgramDir = filepath.Join(w.Src, p.projectDir)
		r, err = recipe.Recognize(w, folder)
	} else {
		w.ProgramDir = filepath.Join(w.Src, path.Dir(p.Name))
		r, err = p.recipeOfMain(*w, choose)
	}
	r.OriginalDir = folder
	if len(choose.Rejected) > 0 { // the copy lacks them, but they may be the modules that the student means
		r.SearchedDir, _ = filepath.Abs(folder) // it has just been copied
	}
	if err == nil {
		r, err = r.ConvertAndRename(*w)
	}
	return r.WithHeaders(w), workspace.HashFolder(items), err
}

// SourceChoice says with which sources a main file is built. The zero value takes those that its project names, or else
// those that it uses.
type SourceChoice struct {
	Undeclared bool     // ignore what the project names
	Mixed      bool     // look for modules in both C and C++
	AllModules bool     // also those that it does not seem to use
	Rejected   []string // not these, which are relative to the submission
	Alone      bool     // none
}

// recipeOfMain returns the recipe for the program's main file in the copy w. A backup takes the place of its original.
func (p Program) recipeOfMain(w workspace.Dir, choose SourceChoice) (recipe.Recipe, error) {
	main := filepath.Join(w.Src, fileinfo.WithoutBackupSuffix(p.Name))
	if os.Rename(filepath.Join(w.Src, p.Name), main) != nil { // a folder has that name, so let the build fail
		main = filepath.Join(w.Src, p.Name)
	}
	from := recipe.FromMain
	if choose.Undeclared {
		from = recipe.FromUses
	}
	r := from(main, w.Src)
	switch {
	case choose.Mixed:
		r = recipe.FromMixedUses(main, w.Src)
	case choose.Alone:
		r.Sources = r.Sources[:1]
	case choose.AllModules:
		for _, module := range refs.Modules(w.Src, r.SourcePaths(w), r.Language) {
			r.Sources = append(r.Sources, fileinfo.Relative(w.ProgramDir, module))
		}
	case len(choose.Rejected) > 0:
		for _, name := range choose.Rejected {
			if err := os.Remove(filepath.Join(w.Src, name)); err != nil && !errors.Is(err, os.ErrNotExist) {
				return recipe.Recipe{}, fmt.Errorf("removing a source from the copy: %w", err)
			}
		}
		// A source may have been taken for a module by mistake, so its neighbor can replace it. An older version
		// must not, or a student with a syntax error would get the score of that version.
		used := r.Sources
		r = from(main, w.Src)
		r.Sources = slices.DeleteFunc(r.Sources, func(name string) bool {
			isNeighbor := func(rejected string) bool { return path.Dir(rejected) == path.Join(path.Dir(p.Name), path.Dir(name)) }
			return !slices.Contains(used, name) && (fileinfo.IsAside(name) || !slices.ContainsFunc(choose.Rejected, isNeighbor))
		})
	}
	r.Language.RenameAll = r.Language.RequiredFileName != nil
	return r, nil
}
