package journal

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Versions lists the versions of compilers and interpreters, in a line "LANGUAGE: TOOLS" for each language.
// The type is a string so that keys can be compared.
type Versions string

// These words take the place of a language's tools.
const (
	NotInstalled = "not installed"
	Unknown      = "unknown" // a version could not be read; that never counts as a change
)

// IsVersion reports whether the text for a language names its tools.
func IsVersion(tools string) bool { return tools != "" && tools != NotInstalled && tools != Unknown }

// Or returns v with the versions of other in place of its unknown ones.
func (v Versions) Or(other Versions) (filled Versions) {
	others := maps.Collect(other.All)
	for language, tools := range v.All {
		if tools == Unknown && IsVersion(others[language]) {
			tools = others[language]
		}
		filled = filled.With(language, tools)
	}
	return filled
}

// With returns v with the line for a further language.
func (v Versions) With(language, tools string) Versions {
	return v + Versions(language+": "+tools+"\n")
}

// All iterates over the languages and their tools.
func (v Versions) All(yield func(language, tools string) bool) {
	for line := range strings.Lines(string(v)) {
		if language, tools, _ := strings.Cut(strings.TrimSuffix(line, "\n"), ": "); !yield(language, tools) {
			return
		}
	}
}

// Only returns the versions of the given languages.
func (v Versions) Only(languages []string) (used Versions) {
	for language, tools := range v.All {
		if slices.Contains(languages, language) {
			used = used.With(language, tools)
		}
	}
	return used
}

// ChangeTo describes the first language of v that has other tools now, or returns "". Removing a tool is no change, because
// grading again would only replace a score with a judge error.
func (v Versions) ChangeTo(now Versions) string {
	current := maps.Collect(now.All)
	for language, was := range v.All {
		if is := current[language]; IsVersion(is) && was != Unknown && is != was {
			return fmt.Sprintf("%s was %s, and is now %s", language, was, is)
		}
	}
	return ""
}
