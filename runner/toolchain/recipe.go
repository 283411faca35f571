package toolchain

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// recipe is a row of the table applied to what was handed in.
type recipe struct {
	language    language
	sources     []string // relative to buildDir.dir, with slashes; the main file first
	optional    []need   // tools that the build may want; none is missed
	unused      []string // sources that the program does without: other versions of it, perhaps
	origin      string   // the folder that buildDir.src is a copy of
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

// recognize finds out what the folder w.dir is, in this order: a project with
// a manifest, a Makefile, sources of one language, a ready executable, and at
// last the same in its only subfolder or in src. It may move w.dir there.
// Sources of the secondary languages count only if all that finds nothing.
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

// about names the submission in errors on what its folder holds.
func about(subject string, err error) error {
	if usage, ok := err.(*UsageError); ok && usage.Subject == "" {
		usage.Subject = subject
	}
	return err
}

// nothingToRun lists what there is instead of a program.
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

func allExtensions() []string {
	var all []string
	for _, l := range languages() {
		all = append(all, l.extensions...)
	}
	return all
}

// sourceFolder recognizes a folder with sources of one language, or of several
// when just one has a file that is called like a main file.
func sourceFolder(rows []language) finder {
	return func(folder string) (recipe, bool, error) { return sourcesIn(folder, rows) }
}

func sourcesIn(folder string, rows []language) (recipe, bool, error) {
	var found, telling []recipe
	for _, l := range rows {
		sources := sourcesOf(l, folder)
		if len(sources) == 0 {
			continue
		}
		r := recipe{language: l, sources: sources}
		found = append(found, r)
		if _, ok := mostTelling(sources, l.mainStems, stem); ok {
			telling = append(telling, r)
		}
	}
	if len(found) == 0 {
		return recipe{}, false, nil
	}
	if len(found) > 1 {
		found = telling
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

// sourcesOf lists the files of a language in a folder, sorted; not its tests.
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

// mostTelling picks the name whose stem comes first among the stems of main
// files; two names with that stem are no answer.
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

// stem is a file's name without folder and extension.
func stem(name string) string {
	base := path.Base(name)
	return strings.TrimSuffix(base, path.Ext(base))
}

func isFile(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular()
}

// innerFolder is the only subfolder (as in an unpacked archive), or src.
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

// namesIn lists what is in a folder, folders with a slash.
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

// listed quotes names, which are hostile, and shortens long lists.
func listed(names []string) string {
	const most = 8
	var quoted []string
	for _, name := range names[:min(len(names), most)] {
		quoted = append(quoted, fmt.Sprintf("%q", name))
	}
	if len(names) > most {
		quoted = append(quoted, fmt.Sprintf("and %d more", len(names)-most))
	}
	return strings.Join(quoted, ", ")
}
