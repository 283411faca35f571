package vary

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"isrgrade/cases"
	"isrgrade/internal/limits"
)

// number matches a number in digits or in words. "One" is missing, because a difference of 1 is kept.
var number = regexp.MustCompile(`(?i)\d|\b(two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|twenty|hundred|thousand|million|billion|seconds|minutes?|hours?)\b`)

// withComments returns a variation with its replies, the original's comments that are still true, and a line that names the original.
func withComments(variation *cases.Trace, original cases.Case) *cases.Trace {
	trace, old, names := variation.WithReplies(), original.Trace, limits.Names(original.Trace)
	// A sentence may span several lines, so they are kept or dropped together.
	keep := func(lines []string) []string {
		text := strings.Join(lines, " ")
		words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) })
		if number.MatchString(text) || slices.ContainsFunc(words, func(word string) bool { return slices.Contains(names, word) }) {
			return nil
		}
		return lines
	}
	title := old.Intro[:min(1, len(old.Intro))]
	intro := keep(old.Intro)
	if intro == nil && strings.HasSuffix(old.Title(), ".") {
		intro = keep(title)
	}
	name := strings.Join(strings.Fields(original.Name), " ") // the name of a file may have a line break
	trace.Intro = slices.Concat(intro, []string{" A variation of " + name + "."})
	trace.Trailing = keep(old.Trailing)
	for i, step := range old.Steps {
		trace.Steps[i].Comments = keep(step.Comments)
	}
	return trace
}
