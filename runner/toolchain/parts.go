package toolchain

import (
	"path/filepath"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// Uses reports whether a source, given relative to the submission's folder, is probably the main file of the program
// or one of its modules. It reports false for a program that was not built.
func (p Prepared) Uses(name string) bool {
	if p.build == nil {
		return false
	}
	file := filepath.Join(p.Root, name)
	if !fileinfo.IsFile(file) { // The copy of a package may have been moved into a folder with its name.
		file = filepath.Join(p.Root, filepath.Base(p.build.recipe.OriginalDir), name)
	}
	switch {
	case p.BuildTool() == toolCargo:
		// Cargo lists the sources of an executable in a file beside it, with a backslash before each space.
		list := fileinfo.TextOf(strings.TrimSuffix(p.Spec.Argv[0], fileinfo.ExeSuffix) + ".d")
		return strings.Contains(strings.ReplaceAll(list, `\ `, " "), file)
	case p.BuildTool() != "":
		mains := p.mainFiles()
		return len(mains) > 0 && mains[0] == name
	case p.Source != "": // All classes are compiled, but another with a main method is a program of its own.
		return name == p.Source || lang.Mentions(lang.CodeOf(filepath.Join(p.Root, p.Source)), fileinfo.Stem(name))
	}
	used, _ := p.UsedSources()
	_, isUsed := used[fileinfo.Relative(p.Folder, file)]
	return isUsed
}
