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
// indirectly. It is a breadth-first search from each identifier to a source that declares it. In C and C++, whose
// modules may be anywhere, it searches the folder root, and otherwise the file's packages.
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
		for _, name := range identifier.FindAllString(withoutComments(sources[i]), -1) {
			if found := declares[name]; len(found) > 0 && !slices.Contains(declaredInFile, name) && !slices.ContainsFunc(found, isUsed) {
				// Prefer the source that is named after the identifier.
				at := slices.IndexFunc(found, func(source string) bool { return fileinfo.Stem(filepath.ToSlash(source)) == name })
				sources = append(sources, found[max(at, 0)])
			}
		}
	}
	if l.References.FolderIsPackage && len(sources) > 1 { // take the whole package, for its init functions
		others := slices.DeleteFunc(sourcesAround(root, file, l), func(source string) bool {
			return !isUsed(source) && fileinfo.IsBackup(filepath.Base(source))
		})
		return append([]string{file}, others...)
	}
	return sources
}

// Modules returns the sources below root that may belong to the main file, although it does not seem to use them.
// Tests and backups do not count, nor does a source with the name of one in used.
func Modules(root string, used []string, l lang.Language) []string {
	all := slices.Clone(used)
	for _, source := range byLikelihood(root, used[0], sourcesAround(root, used[0], l)) {
		isNamesake := func(other string) bool { return filepath.Base(other) == filepath.Base(source) }
		if !slices.ContainsFunc(all, isNamesake) && !fileinfo.IsAside(fileinfo.Relative(filepath.Dir(used[0]), source)) {
			all = append(all, source)
		}
	}
	return all[len(used):]
}

// byLikelihood sorts sources or headers below root, so that of two versions of a module the one that the main file
// means comes first. It drops a backup whose original is there, since that must not make up for a fault.
func byLikelihood(root, main string, files []string) []string {
	included := Referenced(main, root).WithoutMain()
	hasHeader := map[string]bool{} // by stem
	for _, header := range fileinfo.FilesBelow(root, fileinfo.Recursive, lang.IsHeader) {
		hasHeader[fileinfo.Stem(filepath.Base(header))] = true
	}
	// The main file may itself be in a backup, whose files are then the right ones.
	isAside := func(file string) bool { return fileinfo.IsAside(fileinfo.Relative(filepath.Dir(main), file)) }
	penalties, originals := map[string][]bool{}, map[string]bool{}
	for _, file := range files {
		fromMain := fileinfo.Relative(filepath.Dir(main), file)
		stem := strings.TrimSuffix(file, filepath.Ext(file))
		folder, _, inFolder := strings.Cut(strings.TrimLeft(fromMain, "./"), "/")
		penalties[file] = []bool{
			isAside(file),
			!slices.ContainsFunc(included, func(header string) bool { return strings.HasPrefix(header, stem+".") }),
			strings.HasPrefix(fromMain, "../"),
			!hasHeader[filepath.Base(stem)],
			inFolder && !slices.Contains([]string{"src", "lib", "include", "inc"}, folder),
		}
		originals[filepath.Base(file)] = originals[filepath.Base(file)] || !isAside(file)
	}
	files = slices.DeleteFunc(slices.Clone(files), func(file string) bool { return isAside(file) && originals[filepath.Base(file)] })
	slices.SortStableFunc(files, func(a, b string) int { return fileinfo.ComparePenalties(penalties[a], penalties[b]) })
	return files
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

// Duplicates returns pairs of a module among the used sources and an unused source below root that could take its place: both
// define a name that another of the used sources mentions.
func Duplicates(root string, used []string, l lang.Language) [][2]string {
	main := used[max(0, slices.IndexFunc(used, func(source string) bool { return l.HasMain(fileinfo.TextOf(source)) }))]
	declaration, modules := regexp.MustCompile(l.References.DeclarationPattern), map[qualifiedName]string{}
	users, identifier := map[string]int{}, regexp.MustCompile(`\w+`) // how many of the used sources mention a name
	for _, source := range used {
		for _, name := range slices.Compact(slices.Sorted(slices.Values(identifier.FindAllString(withoutComments(source), -1)))) {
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
	text := withoutComments(source)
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
	for _, match := range declaration.FindAllStringSubmatch(withoutComments(source), -1) {
		names = append(names, strings.Join(match[1:], ""))
	}
	return names
}

func withoutComments(source string) string {
	return lang.CComment.ReplaceAllString(fileinfo.TextOf(source), "")
}
