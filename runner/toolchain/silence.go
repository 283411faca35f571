package toolchain

import (
	"regexp"
	"strings"

	"isrgrade/internal/sourceline"
	"isrgrade/runner/toolchain/internal/lang"
)

// SilenceCauses returns the usual reasons why a program in the language prints nothing, as far as the sources
// in the folder show signs of them.
func SilenceCauses(folder, languageName string) []string {
	const maxFiles = 20
	language := lang.Named(languageName)
	if language.Name == "" || folder == "" {
		return nil
	}
	var all []string
	names := Sources(folder, languageName, nil)
	for _, name := range names[:min(len(names), maxFiles)] {
		all = append(all, sourceline.ReadLines(folder, name)...)
	}
	// Drop the lines that are comments.
	code := regexp.MustCompile(`(?m)^\s*(?:#|//).*`).ReplaceAllString(strings.Join(all, ""), "")
	has := func(pattern string) bool { return pattern != "" && regexp.MustCompile(pattern).MatchString(code) }
	var causes []string
	for _, cause := range language.SilenceCauses {
		if has(cause.IfMatches) && !has(cause.UnlessMatches) {
			causes = append(causes, cause.Text)
		}
	}
	return causes
}
