package toolchain

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// People hand in a program together with older or newer versions of it. Such files are
// no project: one is taken, and the others are told.

// oneVersion leaves the sources that make up one program, the main file first, and
// notes those that it does without.
func (r recipe) oneVersion(folder string) (recipe, error) {
	all := r.sources
	texts := map[string]string{}
	for _, name := range all {
		text, _ := os.ReadFile(filepath.Join(folder, name)) // what cannot be read is told when it is built
		texts[name] = string(text)
	}
	r.sources = withoutCopies(all)
	if !r.language.together {
		taken, err := r.mainFirst()
		taken.unused = unusedIn(all, taken.sources, texts)
		return taken, err
	}
	sources, err := r.withOneEntry(texts)
	if err != nil {
		return recipe{}, err
	}
	r.sources = sources
	r.unused = slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(sources, name) })
	return r, nil
}

// numberedCopy is how browsers and file managers name a file that is there already:
// leader (1).py.
var numberedCopy = regexp.MustCompile(`^(.+) ?\(\d+\)(\.[^.]*)$`)

// withoutCopies drops numbered copies of files that are there as well: nothing tells
// which is newer.
func withoutCopies(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		groups := numberedCopy.FindStringSubmatch(name)
		return groups != nil && slices.Contains(names, strings.TrimSpace(groups[1])+groups[2])
	})
}

// withOneEntry drops sources that begin a program of their own, so that they are not
// linked together. The file with the beginning comes first if others were dropped.
func (r recipe) withOneEntry(texts map[string]string) ([]string, error) {
	if r.language.entry == "" {
		return r.sources, nil
	}
	entry := regexp.MustCompile(r.language.entry)
	var beginning, parts []string
	for _, name := range r.sources {
		if begins(entry, texts[name]) {
			beginning = append(beginning, name)
		} else {
			parts = append(parts, name)
		}
	}
	if len(beginning) < 2 && len(r.sources) == len(texts) {
		return r.sources, nil
	}
	if len(beginning) < 2 {
		return append(beginning, parts...), nil
	}
	main, ok := mostTelling(beginning, r.language.mainStems, stem)
	if !ok {
		return nil, ambiguous(beginning, "several files with a main function")
	}
	return append([]string{main}, parts...), nil
}

var comment = regexp.MustCompile(`(?s)/\*.*?\*/|//[^\n]*`)

// begins says whether a program begins in a source. What stands between #if and #endif
// may not be compiled, such as a test of a part, and does not count.
func begins(entry *regexp.Regexp, text string) bool {
	depth := 0
	for line := range strings.Lines(comment.ReplaceAllString(text, "")) {
		line = strings.TrimRight(line, "\r\n")
		switch directive := strings.ReplaceAll(line, " ", ""); {
		case strings.HasPrefix(directive, "#if"):
			depth++
		case strings.HasPrefix(directive, "#endif"):
			depth--
		case depth == 0 && entry.MatchString(line):
			return true
		}
	}
	return false
}

var testName = regexp.MustCompile(`(?i)(?:^|[^a-z])tests?(?:[^a-z]|$)`)

// unusedIn lists the sources of an interpreted language that were not taken, that no
// other loads, and that are neither tests nor the marker of a Python package.
func unusedIn(all, taken []string, texts map[string]string) []string {
	var unused []string
	for _, name := range all {
		if !slices.Contains(taken, name) && name != "__init__.py" && !testName.MatchString(stem(name)) && !isLoaded(name, texts) {
			unused = append(unused, name)
		}
	}
	return unused
}

// isLoaded says whether another source loads this one: by its name behind a word such as
// import, or by its path.
func isLoaded(name string, texts map[string]string) bool {
	module := regexp.QuoteMeta(stem(name))
	loads := regexp.MustCompile(`(?m)^\s*(?:import|from|require\w*|load)\b[^#\n]*\b` + module + `\b|['"]\.[^'"\n]*/` + module + `(?:\.\w+)?['"]`)
	for other, text := range texts {
		if other != name && strings.Contains(text, stem(name)) && loads.MatchString(text) {
			return true
		}
	}
	return false
}
