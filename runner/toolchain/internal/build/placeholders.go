package build

import (
	"path/filepath"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// Placeholders returns the values of the placeholders in the commands of a language; see [lang.Language].
func Placeholders(w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool) map[string]string {
	values := map[string]string{
		"{folder}":  w.ProgramDir,
		"{out}":     w.Out,
		"{program}": filepath.Join(w.Out, "program"+fileinfo.ExeSuffix),
		"{cache}":   w.Cache,
	}
	if len(r.Sources) > 0 {
		values["{main}"] = filepath.Join(w.ProgramDir, r.Sources[0])
	}
	for role, t := range tools {
		values["{"+role+"}"] = t.Path
	}
	return values
}

// shownPlaceholders returns short values of the placeholders, for messages.
func shownPlaceholders(r recipe.Recipe, tools map[string]installed.Tool) map[string]string {
	values := map[string]string{"{out}": "out", "{program}": "program"}
	if len(r.Sources) > 0 {
		values["{main}"] = r.Sources[0]
	}
	for role, t := range tools {
		values["{"+role+"}"] = filepath.Base(t.Path)
	}
	return values
}

// Expand splits a command at spaces and replaces its placeholders with their values. The word {sources} becomes one
// argument for each of the sources.
func Expand(words string, values map[string]string, sources []string) []string {
	var expanded []string
	for word := range strings.FieldsSeq(words) {
		if word == "{sources}" {
			expanded = append(expanded, sources...)
			continue
		}
		expanded = append(expanded, ReplacePlaceholders([]string{word}, values)...)
	}
	return expanded
}

// ReplacePlaceholders replaces the placeholders in each word.
func ReplacePlaceholders(words []string, values map[string]string) []string {
	var pairs []string
	for placeholder, value := range values {
		pairs = append(pairs, placeholder, value)
	}
	replacer := strings.NewReplacer(pairs...)
	var replaced []string
	for _, word := range words {
		replaced = append(replaced, replacer.Replace(word))
	}
	return replaced
}

// withDotSlash prefixes the sources with "./", so that a name such as -x.c is not read as a flag.
func withDotSlash(sources []string) []string {
	var relative []string
	for _, source := range sources {
		relative = append(relative, "./"+source)
	}
	return relative
}
