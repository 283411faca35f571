package programs

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/source/sourceline"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/refs"
)

// Sources lists a folder's source files and headers, relative to the folder. Files of the named language come first. Among
// those, the files listed in preferred come first, followed by the likeliest main file.
func Sources(folder, languageName string, preferred []string) []string {
	penalties := map[string][]bool{}
	var names []string
	entries := 0
	_ = fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if entries++; entries > fileinfo.MaxEntries {
			return fs.SkipAll
		}
		if err != nil || name == "." {
			return nil // skip unreadable entries
		}
		if entry.IsDir() && osfile.IsToolFolder(entry.Name()) {
			return fs.SkipDir
		}
		l, isSource := lang.OfFile(name)
		if entry.Type().IsRegular() && (isSource || lang.IsHeader(name)) {
			names = append(names, name)
			penalties[name] = sourcePenalties(name, !isSource, isSource && l.Name == languageName, preferred)
		}
		return nil
	})
	slices.SortStableFunc(names, func(a, b string) int {
		return cmp.Or(fileinfo.ComparePenalties(penalties[a], penalties[b]), strings.Count(a, "/")-strings.Count(b, "/"))
	})
	return names
}

// Paths returns the files and folders that make up a program that [Find] has found in folder. For a project, that is the
// project's folder. Otherwise it is the main file and the files that it uses.
func (p Program) Paths(folder string) []string {
	switch {
	case !fileinfo.IsFolder(folder):
		return []string{folder}
	case p.projectDir != "" && recipe.SourcesListedByCMake(filepath.Join(folder, p.Name), folder) == nil:
		return []string{filepath.Join(folder, p.projectDir)}
	}
	main := filepath.Join(folder, p.Name)
	if project, found := recipe.CMakeProject(main, folder); found && recipe.SourcesListedByCMake(main, folder) == nil {
		return []string{project}
	}
	l, _ := lang.OfFile(main)
	if module, found := l.ModuleAbove(filepath.Dir(main)); found && osfile.Within(module, folder) {
		return []string{module} // the main file may import any package of its Go module
	}
	var sources []string
	for _, source := range recipe.FromMain(main, folder).Sources {
		sources = append(sources, filepath.Join(filepath.Dir(main), source))
	}
	paths, _ := refs.Headers(folder, sources)
	for _, source := range sources {
		paths = append(paths, refs.Referenced(source, folder).Paths...)
	}
	return fileinfo.MinimalPaths(paths)
}

// sourcePenalties returns the reasons why a file is unlikely to be the main file, the strongest first, for
// [fileinfo.ComparePenalties].
func sourcePenalties(name string, isHeader, inLanguage bool, preferred []string) []bool {
	_, hasMainName := lang.PickMain([]string{name}, []string{"index", "__main__"}, fileinfo.Stem)
	isPreferred := slices.ContainsFunc(preferred, func(other string) bool { return sourceline.HasPathSuffix(name, other) })
	return []bool{isHeader, !inLanguage, !isPreferred, !hasMainName, fileinfo.IsTest(name)}
}
