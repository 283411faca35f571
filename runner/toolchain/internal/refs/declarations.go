package refs

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// UsedSources returns file and the nearby sources that declare the names it uses, directly or indirectly. It is a
// breadth-first search from each identifier to a source that declares it. In C and C++, whose sources may be in any
// folder, it searches all of root. In other languages it ignores root, and starts from the folder that packageRoot
// returns.
func UsedSources(root, file string, l lang.Language) []string {
	if !l.HasHeaders() {
		root = packageRoot(file, l)
	}
	if l.References.DeclarationPattern == "" {
		return []string{file}
	}
	declaration := regexp.MustCompile(l.References.DeclarationPattern)
	declares := map[string][]string{} // maps a name to the sources that declare it
	for _, source := range byLikelihood(root, file, sourcesAround(root, file, l)) {
		for _, name := range declaredNames(declaration, source) {
			declares[name] = append(declares[name], source)
		}
	}
	sources := []string{file}
	isUsed := func(source string) bool { return slices.Contains(sources, source) }
	declaredInFile, identifier := declaredNames(declaration, file), regexp.MustCompile(`\w+`)
	for i := 0; i < len(sources); i++ {
		for _, name := range identifier.FindAllString(lang.CodeOf(sources[i]), -1) {
			if found := declares[name]; len(found) > 0 && !slices.Contains(declaredInFile, name) && !slices.ContainsFunc(found, isUsed) {
				// Prefer the source that is named after the identifier.
				at := slices.IndexFunc(found, func(source string) bool { return fileinfo.Stem(filepath.ToSlash(source)) == name })
				sources = append(sources, found[max(at, 0)])
			}
		}
	}
	// If a Go file needs any other source, take its whole package except unused backups. Nothing refers to an init
	// function by name, so the loop above misses the files that have only those.
	if l.References.FolderIsPackage && len(sources) > 1 {
		others := slices.DeleteFunc(sourcesAround(root, file, l), func(source string) bool {
			return !isUsed(source) && fileinfo.IsBackup(filepath.Base(source))
		})
		return append([]string{file}, others...)
	}
	return sources
}

// Modules returns the further sources below root that may belong to a program, although the program does not seem to use
// them. The argument used lists the sources already chosen, the main file first. Tests and backups are left out, and so is
// a source with the same file name as one already chosen.
func Modules(root string, used []string, l lang.Language) []string {
	all := slices.Clone(used)
	for _, source := range byLikelihood(root, used[0], sourcesAround(root, used[0], l)) {
		isNamesake := func(other string) bool { return filepath.Base(other) == filepath.Base(source) }
		if !slices.ContainsFunc(all, isNamesake) && !fileinfo.IsTestBackupOrOutput(fileinfo.Relative(filepath.Dir(used[0]), source)) {
			all = append(all, source)
		}
	}
	return all[len(used):]
}

// byLikelihood sorts files, which are sources or headers below root, by how likely each is to belong to the program of the
// file main. If a file exists in two versions, the version that the student probably means thus comes first. A backup or
// test is dropped if a regular file has the same name, so that an old version cannot hide an error in the current one.
func byLikelihood(root, main string, files []string) []string {
	included := Referenced(main, root).WithoutMain()
	hasHeader := map[string]bool{} // keyed by the file name without its extension
	for _, header := range fileinfo.FilesBelow(root, fileinfo.Recursive, lang.IsHeader) {
		hasHeader[fileinfo.Stem(filepath.Base(header))] = true
	}
	// Judge a file by its path relative to the main file. If the main file is itself in a backup folder, the other files
	// in that folder belong to it, and must not count as backups.
	isTestBackupOrOutput := func(file string) bool {
		return fileinfo.IsTestBackupOrOutput(fileinfo.Relative(filepath.Dir(main), file))
	}
	penalties, originals := map[string][]bool{}, map[string]bool{}
	for _, file := range files {
		fromMain := fileinfo.Relative(filepath.Dir(main), file)
		stem := strings.TrimSuffix(file, filepath.Ext(file))
		folder, _, inFolder := strings.Cut(strings.TrimLeft(fromMain, "./"), "/")
		penalties[file] = []bool{
			isTestBackupOrOutput(file),
			!slices.ContainsFunc(included, func(header string) bool { return strings.HasPrefix(header, stem+".") }),
			strings.HasPrefix(fromMain, "../"),
			!hasHeader[filepath.Base(stem)],
			inFolder && !slices.Contains([]string{"src", "lib", "include", "inc"}, folder),
		}
		originals[filepath.Base(file)] = originals[filepath.Base(file)] || !isTestBackupOrOutput(file)
	}
	files = slices.DeleteFunc(slices.Clone(files), func(file string) bool { return isTestBackupOrOutput(file) && originals[filepath.Base(file)] })
	slices.SortStableFunc(files, func(a, b string) int { return fileinfo.ComparePenalties(penalties[a], penalties[b]) })
	return files
}

// packageRoot returns the root of the file's package tree or, in a language without one, the file's folder.
func packageRoot(file string, l lang.Language) string {
	root := filepath.Dir(file)
	if match := regexp.MustCompile(`(?m)^\s*package\s+([\w.]+)`).FindStringSubmatch(lang.CodeOf(file)); match != nil && l.SourcesInSubfolders {
		root = strings.TrimSuffix(root, filepath.FromSlash("/"+strings.ReplaceAll(match[1], ".", "/")))
	}
	return root
}

// sourcesAround lists the sources below root that may be compiled together with file. If there are more than
// maxReferenced, it keeps those that are least deeply nested. It excludes tests, files that file already includes,
// duplicates such as "x (1).c", and sources with a main function that would clash with the one in file.
func sourcesAround(root, file string, l lang.Language) []string {
	included := Referenced(file, Anywhere).Paths
	recursive := !l.References.FolderIsPackage
	all := fileinfo.FilesBelow(root, recursive, func(name string) bool { return l.MatchesFile(name) && !strings.HasSuffix(name, "_test.go") })
	depth := func(source string) int { return strings.Count(source, string(filepath.Separator)) }
	slices.SortStableFunc(all, func(a, b string) int { return depth(a) - depth(b) })
	return slices.DeleteFunc(fileinfo.WithoutNumberedCopies(all[:min(len(all), maxReferenced)]), func(source string) bool {
		text := lang.CodeOf(source)
		return slices.Contains(included, source) || text == "" || lang.IsTest(text) || l.UniqueMainPattern != "" && l.HasMain(lang.WithIncludedFiles(source, text))
	})
}

// Duplicates finds the sources below root that the build left out, although they could replace one of the used sources. It
// returns pairs of the used source and the unused source. Two sources form a pair if their texts differ and both define a
// name that another used source mentions.
func Duplicates(root string, used []string, l lang.Language) [][2]string {
	main := used[max(0, slices.IndexFunc(used, func(source string) bool { return l.HasMain(fileinfo.TextOf(source)) }))]
	declaration, modules := regexp.MustCompile(l.References.DeclarationPattern), map[qualifiedName]string{}
	users, identifier := map[string]int{}, regexp.MustCompile(`\w+`) // users counts the used sources that mention each name
	for _, source := range used {
		for _, name := range slices.Compact(slices.Sorted(slices.Values(identifier.FindAllString(lang.CodeOf(source), -1)))) {
			users[name]++
		}
	}
	for _, module := range used {
		for _, defined := range qualifiedNames(declaration, module) {
			if module != main && users[defined.name] > 1 {
				modules[defined] = module
			}
		}
	}
	var pairs [][2]string
	for _, other := range sourcesAround(root, main, l) {
		if slices.Contains(used, other) {
			continue
		}
		names := qualifiedNames(declaration, other)
		at := slices.IndexFunc(names, func(defined qualifiedName) bool { return modules[defined] != "" })
		if at >= 0 && fileinfo.TextOf(other) != fileinfo.TextOf(modules[names[at]]) {
			pairs = append(pairs, [2]string{modules[names[at]], other})
		}
	}
	return pairs
}

// A qualifiedName is a name in C or C++, with its class if it is a member.
type qualifiedName struct{ class, name string }

var classPrefix = regexp.MustCompile(`(\w+)(?:<[^<>]*>)?::$`)

func qualifiedNames(declaration *regexp.Regexp, source string) (names []qualifiedName) {
	text := lang.CodeOf(source)
	for _, at := range declaration.FindAllStringSubmatchIndex(text, -1) {
		defined := qualifiedName{name: text[at[2]:at[3]]}
		if match := classPrefix.FindStringSubmatch(text[at[0]:at[2]]); match != nil {
			defined.class = match[1]
		}
		names = append(names, defined)
	}
	return names
}

func declaredNames(declaration *regexp.Regexp, source string) (names []string) {
	for _, match := range declaration.FindAllStringSubmatch(lang.CodeOf(source), -1) {
		names = append(names, strings.Join(match[1:], ""))
	}
	return names
}
