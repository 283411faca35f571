package recipe

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/machine"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// maxIncludeFolders keeps the search path for headers short enough for an environment variable.
const maxIncludeFolders = 64

// WithOtherFolders extends the recipe of a program in C or C++ to the whole copy in w. It adds the sources in other
// folders that the main file uses, and lets the compiler find the headers there. It reports false if there are
// neither, and for a course folder, which must build as it does in the course.
func (r Recipe) WithOtherFolders(w workspace.Dir) (Recipe, bool) {
	if r.IsCourseEntryPoint {
		return r, false
	}
	main := r.MainFile(w.ProgramDir)
	sources := []string{main}
	for _, file := range refs.UsedSourcesBelow(w.Src, filepath.Join(w.ProgramDir, main), r.Language)[1:] {
		sources = append(sources, relativeTo(w.ProgramDir, file))
	}
	isNew := func(name string) bool { return !slices.Contains(r.Sources, name) }
	folders := includeFolders(w)
	if !slices.ContainsFunc(sources, isNew) && len(folders) == 1 {
		return r, false
	}
	for _, name := range r.Sources {
		if !slices.Contains(sources, name) && !fileinfo.BackupName.MatchString(name) {
			sources = append(sources, name)
		}
	}
	variable := r.Language.References.IncludeVariable
	folders = append(folders, machine.AbsolutePaths(os.Getenv(variable))...)
	r.Language.BuildEnv = append(slices.Clip(r.Language.BuildEnv), machine.PathVariable(variable, folders))
	r.Sources = sources
	return r, true
}

// includeFolders returns the folders from which a header of the copy may be named, relative to the program's folder.
// That folder comes first, and the folders of backups come last.
func includeFolders(w workspace.Dir) []string {
	var usual, backups []string
	for _, header := range fileinfo.FilesBelow(w.Src, true /* recursive */, lang.IsHeader) {
		for folder := filepath.Dir(header); osfile.Within(folder, w.Src); folder = filepath.Dir(folder) {
			name := relativeTo(w.ProgramDir, folder)
			switch {
			case name == "." || strings.ContainsRune(name, filepath.ListSeparator): // a separator would add another path
			case fileinfo.BackupName.MatchString(name + "/"):
				backups = append(backups, name)
			default:
				usual = append(usual, name)
			}
		}
	}
	slices.Sort(usual)
	slices.Sort(backups)
	folders := slices.Concat([]string{"."}, slices.Compact(usual), slices.Compact(backups))
	return folders[:min(len(folders), maxIncludeFolders)]
}

// relativeTo returns the slash-separated path from folder to file. Both are absolute.
func relativeTo(folder, file string) string {
	name, _ := filepath.Rel(folder, file)
	return filepath.ToSlash(name)
}
