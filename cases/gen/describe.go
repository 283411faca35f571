package gen

import (
	"fmt"
	"strings"

	"isrgrade/cases"
)

// lineWidth is the column at which the comments of a generated trace are wrapped.
const lineWidth = 100

// describe returns the opening comment of a generated trace, which says how to reproduce the trace,
// what happens in it and which mistakes it exposes. The last argument marks the mistakes that
// earlier traces exposed, and the function marks the mistakes of this trace in it too.
func describe(track *cases.Track, options Options, one *candidate, number, of int, seen []bool) []string {
	var first, again []string
	for m, entry := range options.Mistakes {
		mistake := &track.Catalogue[entry]
		switch {
		case !one.exposes(m):
		case seen[m]:
			again = append(again, mistake.ID)
		default:
			first = append(first, fmt.Sprintf("%s (%s)", mistake.ID, quotedTitle(track.ID, mistake)))
			seen[m] = true
		}
	}
	exposed := len(first) + len(again)
	text := []string{fmt.Sprintf(" %s, trace %d of %d: %s. Exposes %d of %d mistakes.",
		options.recipe(track), number, of, one.words, exposed, len(options.Mistakes))}
	text = append(text, list("It is the first to expose ", first)...)
	return append(text, list("It exposes again ", again)...)
}

// list returns comment lines that consist of start followed by the items. It returns nil if there
// are no items.
func list(start string, items []string) []string {
	if len(items) == 0 {
		return nil
	}
	return wrap(start + strings.Join(items, ", ") + ".")
}

// wrap breaks the text into comment lines at its spaces.
func wrap(text string) []string {
	var lines []string
	line := ""
	for word := range strings.FieldsSeq(text) {
		if line != "" && len(line)+1+len(word) > lineWidth {
			lines = append(lines, line)
			line = ""
		}
		line += " " + word
	}
	return append(lines, line)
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

func caseStage(options Options) string {
	if options.Stage == "" {
		return cases.OwnStage
	}
	return options.Stage
}
