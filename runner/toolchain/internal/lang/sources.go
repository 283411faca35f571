package lang

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// CommonMainStems are the usual names of a main file, in lower case and without extension, the
// likeliest first.
var CommonMainStems = [...]string{"main", "leader", "app", "program", "solution", "submission"}

// PickMain picks the main file from a list of names by its stem, the name without folder and extension.
// It tries the extra stems and then those in CommonMainStems, and returns the first
// name that matches. It reports false if no name matches, or if two names have the matching stem.
func PickMain(names, extra []string, stemOf func(string) string) (string, bool) {
	for _, wanted := range append(slices.Clone(extra), CommonMainStems[:]...) {
		matching := lists.Filter(names, func(name string) bool { return strings.EqualFold(stemOf(name), wanted) })
		if len(matching) > 0 {
			return matching[0], len(matching) == 1
		}
	}
	return "", false
}

// MoveMainFirst moves the name of the main program to the front, and reports whether it could
// identify one.
func MoveMainFirst(names []string, stemOf func(string) string) bool {
	name, ok := PickMain(names, nil, stemOf)
	if ok {
		at := slices.Index(names, name)
		names[0], names[at] = name, names[0]
	}
	return ok || len(names) == 1
}

// HasMain reports whether the source text has a main function. It is always true in a language, such as Python, whose
// programs need no main function.
func (l Language) HasMain(text string) bool {
	main := cmp.Or(l.UniqueMainPattern, l.RepeatableMainPattern)
	if main == "" {
		return true
	}
	code := l.Code(text)
	return matchesMain(regexp.MustCompile(main), code) || l.HasTopLevelCode != nil && l.HasTopLevelCode(code)
}

// WithIncludedFiles returns the [Language.Code] of a source, followed by that of the first few files that it includes
// from its own folder or below. In C and C++, the main function may be in one of those.
func WithIncludedFiles(file, text string) string {
	const maxIncluded = 8
	text = OfSource(file).Code(text)
	for _, match := range localInclude.FindAllStringSubmatch(text, maxIncluded) {
		if filepath.IsLocal(match[1]) && len(text) < fileinfo.MaxSourceText {
			text += "\n" + CodeOf(filepath.Join(filepath.Dir(file), match[1]))
		}
	}
	return text
}

var localInclude = regexp.MustCompile(`(?m)^#\s*include\s*"([^"\n]+)"`)

// matchesMain reports whether the [Language.Code] of a source has a line that matches pattern. It ignores code
// between #if and #endif, which is often a module's self-test.
func matchesMain(pattern *regexp.Regexp, code string) bool {
	depth := 0
	for line := range strings.Lines(code) {
		line = strings.TrimRight(line, "\r\n")
		switch directive := strings.ReplaceAll(line, " ", ""); {
		case strings.HasPrefix(directive, "#if"):
			depth++
		case strings.HasPrefix(directive, "#endif"):
			depth--
		case depth == 0 && pattern.MatchString(line):
			return true
		}
	}
	return false
}

var testFramework = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?m)^\s*(?:import\s+(?:static\s+)?(?:org\.junit|junit\.framework|org\.testng|kotlin\.test)\b` +
		`|using\s+(?:NUnit|Xunit|Microsoft\.VisualStudio\.TestTools)\b|@org\.junit\.` +
		`|#\s*include\s*[<"](?:gtest/|catch2/|criterion/|CUnit/|cmocka\.h))`)
})

// IsTest reports whether a source imports a test framework, such as JUnit. Such a source cannot be compiled, because the
// frameworks are not available in the sandbox.
func IsTest(text string) bool { return testFramework().MatchString(text) }

// IsImportedModule reports whether the named source is probably a module of a larger program, although it
// could be run on its own. It is false in a language with main functions. The map texts holds the contents
// of all sources by name.
func (l Language) IsImportedModule(name string, texts map[string]string) bool {
	base := path.Base(name)
	if l.UniqueMainPattern != "" || l.RepeatableMainPattern != "" || base == "__main__.py" {
		return false
	}
	return base == "__init__.py" || base == "setup.py" || strings.Contains(base, ".config.") ||
		!strings.Contains(texts[name], "__main__") && IsLoaded(name, texts)
}

// IsLoaded reports whether another source in texts loads the named source, either by its path or by
// its name after a keyword such as import.
func IsLoaded(name string, texts map[string]string) bool {
	module := regexp.QuoteMeta(strings.ToValidUTF8(fileinfo.Stem(name), "\ufffd")) // a pattern must be UTF-8
	loads := regexp.MustCompile(`(?m)^\s*(?:lazy\s+)?(?:import|from|require\w*|load)\b[^#\n]*\b` + module + `\b` +
		`|['"]\.[^'"\n]*/` + module + `(?:\.\w+)?['"]`)
	for other, text := range texts {
		if other != name && strings.Contains(text, fileinfo.Stem(name)) && loads.MatchString(text) {
			return true
		}
	}
	return false
}

// Mentions reports whether word occurs in text as a whole identifier, and not just as a part of a longer one.
func Mentions(text, word string) bool {
	isSeparator := func(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return slices.Contains(strings.FieldsFunc(text, isSeparator), word)
}

// Mixed returns the language of a program that has sources in both C and C++.
func Mixed() Language {
	l := Named("C++")
	l.Extensions = append(slices.Clip(l.Extensions), ".c")
	l.ManualRun = "" // show no manual commands, since the C and C++ sources are compiled separately
	return l
}

// OfCSources returns C, C++ or [Mixed], whichever the given sources need.
func OfCSources(sources []string) Language {
	c := Named("C")
	switch inC := slices.DeleteFunc(slices.Clone(sources), func(name string) bool { return !c.MatchesFile(name) }); len(inC) {
	case len(sources):
		return c
	case 0:
		return Named("C++")
	}
	return Mixed()
}
