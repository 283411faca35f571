package toolchain

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// recipe is a language's row applied to a submission.
type recipe struct {
	language    language
	sources     []string // relative to workspace.Dir.Folder, with slashes; the main file first
	optional    []need   // tools that the build may use if they are installed
	unused      []string // sources that are not part of the program, such as other versions
	origin      string   // the folder that workspace.Dir.Src is a copy of
	main        string   // the class or executable that the user named, if any
	modules     string   // a node_modules folder outside the copy
	reads       []string // what build and program may read outside the copy
	buildReads  []string // what the build alone may read
	uncompiled  *recipe  // the same program from its TypeScript sources, if it has them
	made        []string // the languages that its Makefile compiles
	course      bool     // it is the entry point of a course folder
	standard    string   // the value of {standard} with which it was built
	hiddenFlags []string // for the compiler; not shown with its errors
}

// finder recognizes one kind of folder, and reports whether it did.
type finder func(folder string) (recipe, bool, error)

// recognize returns the recipe for w.Folder. It tries, in order: a project with a manifest, a
// Makefile, sources of one language, an executable, and then the same in src or the only subfolder,
// to which it moves w.Folder. Secondary languages are tried only if all that fails.
func recognize(w *buildDir, subject string) (recipe, error) {
	for _, finders := range [][]finder{
		{project, makefile, sourceFolder(primaryLanguages()), executableFolder},
		{sourceFolder(secondaryLanguages())},
	} {
		for folder, more := w.dir, true; more; folder, more = innerFolder(folder) {
			for _, find := range finders {
				if r, ok, err := find(folder); ok || err != nil {
					w.dir = folder
					return r, about(subject, err)
				}
			}
		}
	}
	return recipe{}, nothingToRun(w.src, subject)
}

// about sets the subject of a *UsageError that has none.
func about(subject string, err error) error {
	if usage, ok := err.(*UsageError); ok && usage.Subject == "" {
		usage.Subject = subject
	}
	return err
}

// nothingToRun returns the error for a folder without a program, which lists its contents.
func nothingToRun(folder, subject string) error {
	found := "it is empty"
	if names := namesIn(folder); len(names) > 0 {
		found = "it holds " + listed(names)
	}
	return &UsageError{
		Subject: subject,
		What:    "there is no program in this folder; " + found,
		Remedy:  "hand in a source file (" + strings.Join(allExtensions(), " ") + "), an executable, or a folder with a Makefile, go.mod, Cargo.toml, pom.xml, package.json or a main file",
	}
}

// allExtensions returns the extensions of all languages.
func allExtensions() []string {
	var all []string
	for _, l := range languages() {
		all = append(all, l.extensions...)
	}
	return all
}

// sourceFolder recognizes a folder with sources in one language, or in several if only one of them
// has a file with a usual main name.
func sourceFolder(rows []language) finder {
	return func(folder string) (recipe, bool, error) { return sourcesIn(folder, rows) }
}

func sourcesIn(folder string, rows []language) (recipe, bool, error) {
	var found, withMain []recipe
	for _, l := range rows {
		sources := sourcesOf(l, folder)
		if len(sources) == 0 {
			continue
		}
		r := recipe{language: l, sources: sources}
		found = append(found, r)
		if _, ok := mostTelling(sources, l.mainStems, stem); ok {
			withMain = append(withMain, r)
		}
	}
	if len(found) == 0 {
		return recipe{}, false, nil
	}
	if len(found) > 1 {
		found = withMain
	}
	if len(found) != 1 {
		return recipe{}, false, ambiguous(namesIn(folder), "sources of several languages")
	}
	r, err := found[0].oneVersion(folder)
	return r, err == nil, err
}

// mainFirst puts the main file first, and drops the other files if the
// language finds them itself.
func (r recipe) mainFirst() (recipe, error) {
	if r.language.together || len(r.sources) == 1 {
		return r, nil
	}
	main, ok := mostTelling(r.sources, r.language.mainStems, stem)
	if !ok {
		return recipe{}, ambiguous(r.sources, "several files that could be the main file")
	}
	r.sources = []string{main}
	return r, nil
}

func ambiguous(names []string, what string) error {
	return &UsageError{What: "there are " + what + ": " + listed(names), Remedy: "call the main file main (as in main.py), or hand in that file alone"}
}

// sourcesOf returns the sorted sources of a language in a folder, without tests.
func sourcesOf(l language, folder string) []string {
	var sources []string
	_ = filepath.WalkDir(folder, func(file string, entry os.DirEntry, err error) error {
		if err != nil || file == folder {
			return err
		}
		name := entry.Name()
		if entry.IsDir() {
			if !l.deep || strings.HasPrefix(name, ".") || name == "test" || name == "tests" {
				return filepath.SkipDir
			}
			return nil
		}
		if l.owns(name) && !strings.HasPrefix(name, ".") && !strings.HasSuffix(name, "_test.go") && !strings.HasSuffix(name, ".d.ts") && isFile(file) {
			relative, _ := filepath.Rel(folder, file)
			sources = append(sources, filepath.ToSlash(relative))
		}
		return nil
	})
	if l.together {
		return withoutTests(folder, sources)
	}
	return sources
}

// mostTelling returns the name whose stem comes first in further and CommonMainStems. It reports
// false if there is none, or if two names have that stem.
func mostTelling(names, further []string, stemOf func(string) string) (string, bool) {
	for _, wanted := range append(slices.Clone(further), commonMainStems[:]...) {
		var matching []string
		for _, name := range names {
			if strings.EqualFold(stemOf(name), wanted) {
				matching = append(matching, name)
			}
		}
		if len(matching) > 0 {
			return matching[0], len(matching) == 1
		}
	}
	return "", false
}

// stem returns the base of a path with slashes, without its extension.
func stem(name string) string {
	base := path.Base(name)
	return strings.TrimSuffix(base, path.Ext(base))
}

// isFile reports whether a path is a regular file, following links.
func isFile(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular()
}

// innerFolder returns the subfolder src, or the only subfolder, as in an unpacked archive.
func innerFolder(folder string) (string, bool) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return "", false
	}
	var inner []string
	for _, entry := range entries {
		if !entry.IsDir() || strings.HasPrefix(entry.Name(), ".") {
			continue
		}
		if entry.Name() == "src" {
			return filepath.Join(folder, "src"), true
		}
		inner = append(inner, entry.Name())
	}
	if len(inner) > 1 {
		inner = slices.DeleteFunc(inner, func(name string) bool { return name == "test" || name == "tests" || name == "docs" })
	}
	if len(inner) != 1 {
		return "", false
	}
	return filepath.Join(folder, inner[0]), true
}

// namesIn lists a folder. The names of subfolders end with a slash.
func namesIn(folder string) []string {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil
	}
	var names []string
	for _, entry := range entries {
		name := entry.Name()
		if entry.IsDir() {
			name += "/"
		}
		names = append(names, name)
	}
	return names
}

// listed quotes untrusted names for a message, and shortens a long list.
func listed(names []string) string {
	const maxNames = 8
	var quoted []string
	for _, name := range names[:min(len(names), maxNames)] {
		quoted = append(quoted, fmt.Sprintf("%q", name))
	}
	if len(names) > maxNames {
		quoted = append(quoted, fmt.Sprintf("and %d more", len(names)-maxNames))
	}
	return strings.Join(quoted, ", ")
}
