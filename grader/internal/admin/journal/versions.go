package journal

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Versions lists the versions of compilers and interpreters, in a line "LANGUAGE: TOOLS" for each language. A language whose
// versions could not be read has no line, and so never counts as changed. The type is a string so that keys can be compared.
type Versions string

// NotInstalled takes the place of the tools of a language that cannot be run.
const NotInstalled = "not installed"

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
		if is, isKnown := current[language]; isKnown && is != NotInstalled && is != was {
			return fmt.Sprintf("%s was %s, and is now %s", language, was, is)
		}
	}
	return ""
}
