package toolchain

import (
	"path/filepath"
	"slices"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/refs"
)

// WithMoreSources is for a script that was prepared from path, and has failed with the given standard error. Reading a
// script does not reveal all that it loads, so WithMoreSources returns other builds to try: with the sources near the
// user's own file, with its modules in the working directory, and with the files of the project's root there.
func (p Prepared) WithMoreSources(path string, stderr []byte) (tries []Variant) {
	if p.build == nil || p.build.recipe.Language.CompileTogether || p.build.recipe.Language.IsNative() {
		return nil
	}
	variant := p.build.variant
	variant.IsAddition = true
	if nearby := p.uncopiedSources(path, stderr); len(nearby) > 0 {
		variant.extraSources = slices.Concat(variant.extraSources, nearby)
		tries = append(tries, variant)
	}
	if hasModules := len(tries) > 0 || len(p.build.scripts()) > 1; hasModules && !variant.linkSources {
		variant.linkSources = true
		tries = append(tries, variant)
	}
	// A single file gets the folders above it only with the sources that are added.
	hasFolderAbove := len(variant.extraSources) > 0 || len(p.build.recipe.HigherStartLevels(p.build.dir)) > 0
	if !hasFolderAbove || variant.startLevel > 0 || p.build.recipe.StartLevel > 0 {
		return tries
	}
	for level := 1; level <= recipe.MaxStartLevel; level++ {
		variant.startLevel = level
		tries = append(tries, variant)
	}
	return tries
}

func (p Prepared) uncopiedSources(path string, stderr []byte) []string {
	script, err := filepath.Abs(path)
	if err != nil || !p.build.preparer.Local || !fileinfo.IsFile(script) {
		return nil
	}
	return slices.DeleteFunc(refs.Nearby(script, string(stderr)), func(source string) bool {
		copied := filepath.Join(p.Folder, fileinfo.Relative(filepath.Dir(script), source))
		return fileinfo.IsFile(copied) || slices.Contains(p.build.variant.extraSources, source)
	})
}

// scripts returns the copied sources in and below the program's folder.
func (b *buildState) scripts() []string {
	return fileinfo.FilesBelow(b.dir.ProgramDir, fileinfo.Recursive, b.recipe.Language.MatchesFile)
}
