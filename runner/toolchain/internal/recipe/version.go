package recipe

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// oneVersion keeps the sources of one program, the main file first, and lists the others as unused.
// Students often hand in several versions of a program together.
func (r Recipe) oneVersion(folder string) (Recipe, error) {
	all := r.Sources
	texts := map[string]string{}
	for _, name := range all {
		text, _ := os.ReadFile(filepath.Join(folder, name)) // the build reports an unreadable file
		texts[name] = string(text)
	}
	r.Sources = fileinfo.WithoutCopies(all)
	if !r.Language.Together {
		taken, err := r.mainFirst()
		taken.Unused = unusedIn(all, taken.Sources, texts)
		return taken, err
	}
	sources, err := r.withOneEntry(texts)
	if err != nil {
		return Recipe{}, err
	}
	r.Sources = sources
	r.Unused = slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(sources, name) })
	return r, nil
}

// withOneEntry keeps only one of the sources that have an entry point, so that they are not linked
// together. That source comes first if any were dropped.
func (r Recipe) withOneEntry(texts map[string]string) ([]string, error) {
	if r.Language.Entry == "" {
		return r.Sources, nil
	}
	entry := regexp.MustCompile(r.Language.Entry)
	var mains, parts []string
	for _, name := range r.Sources {
		if lang.MatchesEntry(entry, texts[name]) {
			mains = append(mains, name)
		} else {
			parts = append(parts, name)
		}
	}
	if len(mains) < 2 && len(r.Sources) == len(texts) {
		return r.Sources, nil
	}
	if len(mains) < 2 {
		return append(mains, parts...), nil
	}
	main, ok := lang.MainName(mains, r.Language.MainStems, fileinfo.Stem)
	if !ok {
		return nil, ambiguous(mains, "several files with a main function")
	}
	return append([]string{main}, parts...), nil
}

// TestName matches a name or path that has the word "test" or "tests".
var TestName = regexp.MustCompile(`(?i)(?:^|[^a-z])tests?(?:[^a-z]|$)`)

// unusedIn returns the sources in all that the program does not use, for an interpreted language. A
// source counts as used if it is listed in taken, is loaded by another source, is a test, or is
// __init__.py.
func unusedIn(all, taken []string, texts map[string]string) []string {
	var unused []string
	for _, name := range all {
		if !slices.Contains(taken, name) && name != "__init__.py" && !TestName.MatchString(fileinfo.Stem(name)) && !lang.IsLoaded(name, texts) {
			unused = append(unused, name)
		}
	}
	return unused
}
