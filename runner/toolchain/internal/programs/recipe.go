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
	// The rejected sources were removed from the copy, but the student may have meant them to be used. Let Recipe.Alternatives
	// look for them in the original folder.
	if len(choose.Rejected) > 0 {
		r.SearchedDir, _ = filepath.Abs(folder) // cannot fail, since the folder has just been copied
	}
	if err == nil {
		r, err = r.ConvertAndRename(*w)
	}
	return r.WithHeaders(w), workspace.HashFolder(items), err
}

// SourceChoice selects the sources that are compiled together with a main file. The zero value selects the sources that
// CMakeLists.txt names or, if it names none, the sources whose declarations the main file uses. The fields select other
// sets, with which a failed build is retried. A module is a source without a main function.
type SourceChoice struct {
	IgnoreCMake bool     // ignore the sources that CMakeLists.txt names
	Mixed       bool     // use the sources that the main file needs from both C and C++
	AllModules  bool     // also compile the modules that the main file does not seem to use
	Rejected    []string // sources to leave out, relative to the submission
	Alone       bool     // compile the main file without any other source
}

// recipeOfMain returns the recipe for the program's main file in the copy w. If that file is a backup such as
// leader.c.bak, it is first renamed to leader.c, replacing any file of that name.
func (p Program) recipeOfMain(w workspace.Dir, choose SourceChoice) (recipe.Recipe, error) {
	main := filepath.Join(w.Src, fileinfo.WithoutBackupSuffix(p.Name))
	// The rename fails if a folder has the new name. Keep the backup's name then, and let the build fail.
	if os.Rename(filepath.Join(w.Src, p.Name), main) != nil {
		main = filepath.Join(w.Src, p.Name)
	}
	from := recipe.FromMain
	if choose.IgnoreCMake {
		from = recipe.FromUsedSources
	}
	r := from(main, w.Src)
	switch {
	case choose.Mixed:
		r = recipe.FromUsedCAndCXXSources(main, w.Src)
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
		// Choose the sources again, now that the rejected ones are gone. A rejected source may have been chosen by
		// mistake, so another source in the same folder may replace it. A backup or a source in another folder must not,
		// because it may be an older version, and a student with a syntax error would then get the score of that version.
		used := r.Sources
		r = from(main, w.Src)
		r.Sources = slices.DeleteFunc(r.Sources, func(name string) bool {
			isNeighbor := func(rejected string) bool { return path.Dir(rejected) == path.Join(path.Dir(p.Name), path.Dir(name)) }
			return !slices.Contains(used, name) && (fileinfo.IsTestBackupOrOutput(name) || !slices.ContainsFunc(choose.Rejected, isNeighbor))
		})
	}
	r.Language.RenameAll = r.Language.RequiredFileName != nil
	return r, nil
}
