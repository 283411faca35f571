package refs

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// UsedSources returns file and the nearby sources that declare the names it uses, directly or
// indirectly. It is a breadth-first search from each identifier to a source that declares it.
func UsedSources(file string, l lang.Language) []string {
	return UsedSourcesBelow(packageRoot(file, l), file, l)
}

// UsedSourcesBelow is like [UsedSources], but searches the folder root.
func UsedSourcesBelow(root, file string, l lang.Language) []string {
	if l.References.DeclarationPattern == "" {
		return []string{file}
	}
	declaration := regexp.MustCompile(l.References.DeclarationPattern)
	declaredIn := func(source string) (names []string) {
		for _, match := range declaration.FindAllStringSubmatch(lang.CComment.ReplaceAllString(fileinfo.TextOf(source), ""), -1) {
			names = append(names, strings.Join(match[1:], ""))
		}
		return names
	}
	declares := map[string][]string{} // maps a name to the sources that declare it
	// Of two versions of a module, prefer the one that is named after its header, and that is no backup.
	rank := func(source string) int {
		switch {
		case fileinfo.BackupName.MatchString(filepath.ToSlash(strings.TrimPrefix(source, root))):
			return 2
		case fileinfo.IsFile(strings.TrimSuffix(source, filepath.Ext(source)) + ".h"):
			return 0
		}
		return 1
	}
	for _, source := range slices.SortedStableFunc(slices.Values(sourcesAround(root, file, l)), func(a, b string) int { return rank(a) - rank(b) }) {
		for _, name := range declaredIn(source) {
			declares[name] = append(declares[name], source)
		}
	}
	sources := []string{file}
	isUsed := func(source string) bool { return slices.Contains(sources, source) }
	declaredInFile, identifier := declaredIn(file), regexp.MustCompile(`\w+`)
	for i := 0; i < len(sources); i++ {
		for _, name := range identifier.FindAllString(lang.CComment.ReplaceAllString(fileinfo.TextOf(sources[i]), ""), -1) {
			if found := declares[name]; len(found) > 0 && !slices.Contains(declaredInFile, name) && !slices.ContainsFunc(found, isUsed) {
				// Prefer the source that is named after the identifier.
				at := slices.IndexFunc(found, func(source string) bool { return fileinfo.Stem(filepath.ToSlash(source)) == name })
				sources = append(sources, found[max(at, 0)])
			}
		}
	}
	if l.References.FolderIsPackage && len(sources) > 1 { // take the whole package, for its init functions
		return append([]string{file}, sourcesAround(root, file, l)...)
	}
	return sources
}

// packageRoot returns the root of the file's package tree or, in a language without one, the file's folder.
func packageRoot(file string, l lang.Language) string {
	root := filepath.Dir(file)
	if match := regexp.MustCompile(`(?m)^\s*package\s+([\w.]+)`).FindStringSubmatch(fileinfo.TextOf(file)); match != nil && l.SourcesInSubfolders {
		root = strings.TrimSuffix(root, filepath.FromSlash("/"+strings.ReplaceAll(match[1], ".", "/")))
	}
	return root
}

// sourcesAround lists the sources below root that may be compiled together with file. It keeps the maxReferenced
// shallowest. It excludes tests, files that file already includes, duplicates such as "x (1).c", and sources with a
// main function that would clash with the one in file.
func sourcesAround(root, file string, l lang.Language) []string {
	included := Referenced(file, Anywhere).Paths
	recursive := !l.References.FolderIsPackage
	all := fileinfo.FilesBelow(root, recursive, func(name string) bool { return l.MatchesFile(name) && !strings.HasSuffix(name, "_test.go") })
	depth := func(source string) int { return strings.Count(source, string(filepath.Separator)) }
	slices.SortStableFunc(all, func(a, b string) int { return depth(a) - depth(b) })
	return slices.DeleteFunc(fileinfo.WithoutNumberedCopies(all[:min(len(all), maxReferenced)]), func(source string) bool {
		text := fileinfo.TextOf(source)
		return slices.Contains(included, source) || text == "" || lang.IsTest(text) || l.UniqueMainPattern != "" && l.HasMain(lang.WithIncludedFiles(source, text))
	})
}
