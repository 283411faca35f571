package gen

import (
	"fmt"
	"regexp"
	"strings"

	"isrgrade/cases"
	"isrgrade/internal/textfmt"
)

// lineWidth is the column at which the comments of a generated trace are wrapped.
const lineWidth = 100

// describe returns the opening comment of the trace c. The argument place is its position in words, such as "trace 2 of 5".
// The comment says how to reproduce the trace, what happens in it and which mistakes it exposes. exposedBefore[i] tells
// whether an earlier trace exposes options.Mistakes[i]; describe updates it.
func describe(track *cases.Track, options Options, c *candidate, place string, exposedBefore []bool) []string {
	var newlyExposed, exposedAgain []string
	for i, entry := range options.Mistakes {
		if !c.outputs.exposes(i) {
			continue
		}
		if mistake := &track.Catalogue[entry]; exposedBefore[i] {
			exposedAgain = append(exposedAgain, mistake.ID)
		} else {
			newlyExposed = append(newlyExposed, fmt.Sprintf("%s (%s)", mistake.ID, mistake.Title))
		}
		exposedBefore[i] = true
	}
	lines := []string{fmt.Sprintf(" %s, %s: %s. Exposes %d of %d mistakes.",
		options.summary(track), place, c.description, len(newlyExposed)+len(exposedAgain), len(options.Mistakes))}
	lines = append(lines, wrapList("It is the first to expose ", newlyExposed)...)
	return append(lines, wrapList("It exposes again ", exposedAgain)...)
}

// titlesPattern matches the comment lines in which [describe] cites the titles of mistakes.
var titlesPattern = regexp.MustCompile(`(?m)^# It is the first to expose (?:.*\n#)*?.*\)\.\n`)

// WithoutTitles returns the text of a generated trace without the comment that cites the titles of mistakes. A release
// may reword a title, but the rest of the text depends only on the options.
func WithoutTitles(text []byte) []byte { return titlesPattern.ReplaceAll(text, nil) }

// wrapList returns comment lines that consist of prefix followed by the items. It returns nil if
// there are no items.
func wrapList(prefix string, items []string) []string {
	if len(items) == 0 {
		return nil
	}
	text := textfmt.WrapTo(lineWidth, " ", " ", prefix+strings.Join(items, ", ")+".")
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n")
}

// caseName returns a name for a case that is unique in its suite. If the suite is for one stage,
// the name begins with that stage's folder.
func caseName(options Options, number int) string {
	name := fmt.Sprintf("seed-%d-%02d", options.Seed, number)
	if options.Stage == "" {
		return name
	}
	return options.Stage + "/" + name
}
