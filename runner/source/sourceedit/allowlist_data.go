package sourceedit

import (
	"embed"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// lists holds the long lists of names that the allowlists use. In each file, white space separates the names. A word
// that ends with a colon starts a section, such as that of a header, and # starts a comment.
//
//go:embed allowlists/*.txt
var lists embed.FS

// sections returns the names in the file allowlists/<list>.txt, by section.
func sections(list string) map[string][]string {
	text, err := lists.ReadFile("allowlists/" + list + ".txt")
	if err != nil {
		panic(err) // The files are embedded, and their names are constants.
	}
	names, section := map[string][]string{}, ""
	for line := range strings.Lines(string(text)) {
		line, _, _ = strings.Cut(line, "#")
		for word := range strings.FieldsSeq(line) {
			if title, ok := strings.CutSuffix(word, ":"); ok {
				section = title
				continue
			}
			names[section] = append(names[section], word)
		}
	}
	return names
}

// listed returns the names in all sections of a list, sorted.
func listed(list string) []string {
	names := slices.Concat(slices.Collect(maps.Values(sections(list)))...)
	slices.Sort(names)
	return names
}

// expandLists replaces each LIST(name) in a pattern with a regular expression for the names in that list.
func expandLists(pattern string) string {
	reference := regexp.MustCompile(`LIST\(([\w-]+)\)`) // such as `LIST(c-headers)`
	return reference.ReplaceAllStringFunc(pattern, func(text string) string {
		names := listed(reference.FindStringSubmatch(text)[1])
		slices.Reverse(names) // The first alternative wins, so java.util.regex must precede java.util.
		return oneOf(regexp.QuoteMeta(strings.Join(names, " ")))
	})
}
