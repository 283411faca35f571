package toolchain

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
)

// withReferences adds to the copy of a user's own file the files that it refers to. If there are
// none, it returns r and the digest sum unchanged.
func withReferences(w *buildDir, r recipe, sum, file string) (recipe, string, error) {
	found := referencesOf(file, "")
	if found.nodeModules != "" {
		r.modules = found.nodeModules
		r.reads = append(r.reads, found.nodeModules)
	}
	if len(found.paths) == 1 {
		return r, sum, nil
	}
	for _, name := range r.language.references.settings {
		if folder, ok := above(filepath.Dir(file), name); ok {
			found.keep(name, filepath.Join(folder, name))
		}
	}
	return r.copiedFrom(w, found.paths, []string{file})
}

// withSiblings returns a function that copies a user's own file, which does not compile alone, with
// its project or with the nearby sources that it uses. It reports whether there are any.
func withSiblings(file string, l language) (handInFunc, bool) {
	dir, manifest := filepath.Dir(file), l.references.project
	if root, ok := above(dir, manifest); ok && manifest != "" && !tooWide(root) && osfile.Within(file, filepath.Join(root, "src")) {
		return func(w *buildDir) (recipe, string, error) {
			r, sum, err := recognizedCopy(w, root)
			r.main = stem(filepath.ToSlash(file))
			return r, sum, err
		}, true
	}
	if !l.together {
		return nil, false
	}
	sources := usedSources(file, l)
	var paths []string
	for _, source := range sources {
		paths = append(paths, referencesOf(source, "").paths...)
	}
	if root, ok := l.moduleAbove(dir); ok {
		l = l.inModule()
		paths = append(append(paths, l.module.files(root)...), filepath.Join(root, l.module.manifest))
	} else if len(sources) == 1 {
		return nil, false
	}
	return func(w *buildDir) (recipe, string, error) { return recipe{language: l}.copiedFrom(w, paths, sources) }, true
}

func goModuleFiles(root string) []string {
	return filesBelow(root, true, func(name string) bool {
		return strings.HasSuffix(name, ".go") || name == "go.mod" || name == "go.sum" || name == "modules.txt"
	})
}

// filesBelow lists the wanted files in a folder and, if deep, in its subfolders. It does not
// descend into a folder that is too wide, and stops after MaxEntries entries.
func filesBelow(folder string, deep bool, wanted func(name string) bool) []string {
	var files []string
	deep, seen := deep && !tooWide(folder), 0
	_ = filepath.WalkDir(folder+string(filepath.Separator), func(file string, entry fs.DirEntry, err error) error {
		if seen++; err != nil || seen == 1 {
			return nil
		}
		hidden := isHiddenFromBuilds(entry.Name())
		switch {
		case seen > maxEntries:
			return fs.SkipAll
		case entry.IsDir() && (!deep || hidden):
			return fs.SkipDir
		case !hidden && wanted(entry.Name()) && isFile(file):
			files = append(files, file)
		}
		return nil
	})
	return files
}

// Declarations at the top level of a source; the first group that matched is the name.
const (
	declarationOfC  = `(?m)^(?:[A-Za-z_][\w:<>,*& \t]*?[\s*&:])?(\w+)\s*(?:\([^;{}]*\)[^;{}]*\{|(?:\[[^\]\n]*\])*\s*=)`
	declarationOfGo = `(?m)^(?:func\s*(?:\([^)]*\)\s*)?|(?:type|var|const)\s+)(\w+)|^(?:var|const|type)\s*\(\s*(\w+)`
	declarationOfVM = `(?m)\b(?:class|interface|enum(?:\s+class)?|record|struct|object)\s+(\w+)|^(?:\w+ )*(?:fun|val|var|typealias)\s+(?:[\w<>]+\.)?(\w+)`
)

// usedSources returns file and the nearby sources that declare the names it uses, directly or
// indirectly.
func usedSources(file string, l language) []string {
	if l.references.declaration == "" {
		return []string{file}
	}
	declaration := regexp.MustCompile(l.references.declaration)
	declaredIn := func(source string) (names []string) {
		for _, match := range declaration.FindAllStringSubmatch(comment.ReplaceAllString(textOf(source), ""), -1) {
			names = append(names, strings.Join(match[1:], ""))
		}
		return names
	}
	declares := map[string][]string{} // sources, by name
	for _, source := range sourcesAround(file, l) {
		for _, name := range declaredIn(source) {
			declares[name] = append(declares[name], source)
		}
	}
	sources := []string{file}
	taken := func(source string) bool { return slices.Contains(sources, source) }
	own, identifier := declaredIn(file), regexp.MustCompile(`\w+`)
	for i := 0; i < len(sources); i++ {
		for _, name := range identifier.FindAllString(comment.ReplaceAllString(textOf(sources[i]), ""), -1) {
			if found := declares[name]; len(found) > 0 && !slices.Contains(own, name) && !slices.ContainsFunc(found, taken) {
				at := slices.IndexFunc(found, func(source string) bool { return stem(filepath.ToSlash(source)) == name })
				sources = append(sources, found[max(at, 0)])
			}
		}
	}
	if l.references.wholeFolder && len(sources) > 1 { // a package also has methods and init functions that nothing names
		return append([]string{file}, sourcesAround(file, l)...)
	}
	return sources
}

// sourcesAround lists the sources that may be compiled with file: no tests, and none
// with a main function that would clash with its own.
func sourcesAround(file string, l language) []string {
	root := filepath.Dir(file)
	if match := regexp.MustCompile(`(?m)^\s*package\s+([\w.]+)`).FindStringSubmatch(textOf(file)); match != nil && l.deep {
		root = strings.TrimSuffix(root, filepath.FromSlash("/"+strings.ReplaceAll(match[1], ".", "/")))
	}
	included := referencesOf(file, "").paths
	all := filesBelow(root, !l.references.wholeFolder, func(name string) bool { return l.owns(name) && !strings.HasSuffix(name, "_test.go") })
	depth := func(source string) int { return strings.Count(source, string(filepath.Separator)) }
	slices.SortStableFunc(all, func(a, b string) int { return depth(a) - depth(b) })
	return slices.DeleteFunc(withoutCopies(all[:min(len(all), maxReferenced)]), func(source string) bool {
		text := textOf(source)
		return slices.Contains(included, source) || isTest(text) || l.entry != "" && l.hasEntry(text)
	})
}

// copiedFrom replaces the copy with paths, laid out as below their common folder, and returns the
// recipe for sources, the first of which is the main file.
func (r recipe) copiedFrom(w *buildDir, paths, sources []string) (recipe, string, error) {
	paths = distinct(paths)
	root := filepath.Dir(sources[0])
	for _, path := range paths {
		for !osfile.Within(path, root) && filepath.Dir(root) != root {
			root = filepath.Dir(root)
		}
	}
	if err := os.RemoveAll(w.src); err != nil {
		return recipe{}, "", fmt.Errorf("emptying the copy: %w", err)
	}
	items, err := copyPaths(root, paths, w.src)
	if err != nil {
		return recipe{}, "", err
	}
	inner, _ := filepath.Rel(root, filepath.Dir(sources[0]))
	w.dir, r.origin = filepath.Join(w.src, inner), fromHere(root)
	r, err = r.withSources(sources).compilable(*w)
	return r, hashFolder(items), err
}

// withSources returns the recipe for a main file and the sources that it uses, which follow it.
func (r recipe) withSources(files []string) recipe {
	r.sources = nil
	for _, file := range files {
		name, _ := filepath.Rel(filepath.Dir(files[0]), file)
		r.sources = append(r.sources, filepath.ToSlash(name))
	}
	r.main, r.language = stem(r.sources[0]), r.language.withIncludeFolders()
	return r
}

// withIncludeFolders lets the compiler find headers in the usual folders and on the user's path.
func (l language) withIncludeFolders() language {
	if name := l.references.includePath; name != "" {
		l.buildEnv = append(slices.Clip(l.buildEnv), pathVariable(name, append([]string{".", "include", "../include"}, absolutePaths(os.Getenv(name))...)))
	}
	return l
}

// copyPaths copies files and folders below root to the same places below target.
func copyPaths(root string, paths []string, target string) ([]hashItem, error) {
	var items []hashItem
	left := handInBounds()
	for _, path := range paths {
		name, _ := filepath.Rel(root, path)
		if !isFolder(path) {
			name = filepath.Dir(name)
		}
		folder := filepath.Join(target, name)
		if err := os.MkdirAll(folder, 0o755); err != nil {
			return nil, fmt.Errorf("making a folder of the copy: %w", err)
		}
		copied := make([]hashItem, 1)
		var err error
		if isFolder(path) {
			copied, err = copyFolder(path, folder, left)
		} else {
			copied[0], err = copyFile(path, folder, left)
		}
		if err != nil {
			return nil, err
		}
		for _, item := range copied {
			item.path = filepath.ToSlash(filepath.Join(name, item.path))
			left.bytes -= item.size
			items = append(items, item)
		}
	}
	return items, nil
}

// fromHere returns an absolute path relative to the current directory, if possible.
func fromHere(path string) string {
	here, _ := os.Getwd()
	if relative, err := filepath.Rel(here, path); err == nil {
		return relative
	}
	return path
}
