package toolchain

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// oneVersion keeps the sources of one program, the main file first, and lists the others as unused.
// Students often hand in several versions of a program together.
func (r recipe) oneVersion(folder string) (recipe, error) {
	all := r.sources
	texts := map[string]string{}
	for _, name := range all {
		text, _ := os.ReadFile(filepath.Join(folder, name)) // the build reports an unreadable file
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

// numberedCopy matches a name such as "leader (1).py", which browsers give to a duplicate.
var numberedCopy = regexp.MustCompile(`^(.+) ?\(\d+\)(\.[^.]*)$`)

// withoutCopies drops the numbered copies of files that are present too. Which is newer is unknown.
func withoutCopies(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		groups := numberedCopy.FindStringSubmatch(name)
		return groups != nil && slices.Contains(names, strings.TrimSpace(groups[1])+groups[2])
	})
}

// withOneEntry keeps only one of the sources that have an entry point, so that they are not linked
// together. That source comes first if any were dropped.
func (r recipe) withOneEntry(texts map[string]string) ([]string, error) {
	if r.language.entry == "" {
		return r.sources, nil
	}
	entry := regexp.MustCompile(r.language.entry)
	var mains, parts []string
	for _, name := range r.sources {
		if begins(entry, texts[name]) {
			mains = append(mains, name)
		} else {
			parts = append(parts, name)
		}
	}
	if len(mains) < 2 && len(r.sources) == len(texts) {
		return r.sources, nil
	}
	if len(mains) < 2 {
		return append(mains, parts...), nil
	}
	main, ok := mostTelling(mains, r.language.mainStems, stem)
	if !ok {
		return nil, ambiguous(mains, "several files with a main function")
	}
	return append([]string{main}, parts...), nil
}

var comment = regexp.MustCompile(`(?s)/\*.*?\*/|//[^\n]*`)

// begins reports whether a source has a line that matches entry. It ignores comments and code
// between #if and #endif, which is often a module's self-test.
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

// unusedIn returns the sources of an interpreted language that are not taken, loaded by another,
// tests or __init__.py.
func unusedIn(all, taken []string, texts map[string]string) []string {
	var unused []string
	for _, name := range all {
		if !slices.Contains(taken, name) && name != "__init__.py" && !testName.MatchString(stem(name)) && !isLoaded(name, texts) {
			unused = append(unused, name)
		}
	}
	return unused
}

// isLoaded reports whether another source loads this one, by its path or by its name after a
// keyword such as import.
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
