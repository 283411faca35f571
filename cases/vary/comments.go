package vary

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"isrgrade/cases"
	"isrgrade/cases/limits"
)

// number matches the mention of a number or a unit of time in a case's comment, which may be false after the case has
// been varied. The word "one" is not matched, because a variation preserves differences of 1.
var number = regexp.MustCompile(`(?i)\d|\b(two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|twenty|hundred|thousand|million|billion|seconds|minutes?|hours?)\b`)

// withComments completes the trace of a variation. It adds the expected replies, a line that names the original case,
// and those comments of the original that are still true because they mention no number and no name from the trace.
func withComments(variation *cases.Trace, original cases.Case) *cases.Trace {
	trace, old, names := variation.WithReplies(), original.Trace, limits.Names(original.Trace)
	// keep returns the lines of one comment, or nil if they mention a number or a name that may have changed. The lines
	// are kept or dropped together, because a sentence may span several of them.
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
	// The case's name comes from a file name, which may contain a line break. That would end the comment line early.
	name := strings.Join(strings.Fields(original.Name), " ")
	trace.Intro = slices.Concat(intro, []string{" A variation of " + name + "."})
	trace.Trailing = keep(old.Trailing)
	for i, step := range old.Steps {
		trace.Steps[i].Comments = keep(step.Comments)
	}
	return trace
}
