package wording

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/cases/gen"
	"isrgrade/grader"
)

// Certainty returns how sure the diagnosis is that the program has a mistake: "certain" or "likely".
func Certainty(claim grader.Claim) string {
	if claim.Certain {
		return "certain"
	}
	return "likely"
}

// WithoutQuotedError returns hints without the one that quotes the program's error.
func WithoutQuotedError(hints []string, quoted *grader.QuotedError) []string {
	return slices.DeleteFunc(slices.Clone(hints), func(hint string) bool { return quoted != nil && hint == quoted.Hint })
}

// ExposingCases returns the names of the cases that expose the mistake with the given index.
func ExposingCases(table gen.Table, mistake int) []string {
	var names []string
	for c, exposed := range table.Exposed[mistake] {
		if exposed {
			names = append(names, table.Cases[c])
		}
	}
	return names
}

// TraceTitle returns the heading of a counterexample. The argument effect completes "the smallest trace that".
func TraceTitle(c grader.Counterexample, effect string) string {
	size := "The smallest"
	if c.Minimal == grader.Reduced {
		size = "A small"
	}
	return fmt.Sprintf("%s trace that %s (%s, %s)", size, effect, Plural(c.Commands, "command", "commands"), MinimalText(c.Minimal))
}

// ShownMistakes returns the mistakes that the program shows by themselves. No format describes the others.
func ShownMistakes(result grader.Result) []grader.Claim {
	return slices.DeleteFunc(slices.Clone(result.Mistakes), func(claim grader.Claim) bool { return !claim.IsShown() })
}

// CounterexampleEffect returns the words that complete the heading "the smallest trace that ...". It
// returns "shows it" only if the trace is known to show the diagnosed mistake, because a trace that was
// shrunk from a failed case may show a different fault.
func CounterexampleEffect(result grader.Result) string {
	c := result.Counterexample
	if result.Step != nil || len(ShownMistakes(result)) < len(result.Mistakes) && c != nil && c.Mistake == "" {
		return "goes wrong"
	}
	if c != nil && c.Mistake != "" && c.Mistake != firstMistakeID(result) {
		return "shows " + c.Mistake
	}
	if len(result.Behavior) > 0 && len(result.Behavior)+len(result.Mistakes) > 1 {
		return "goes wrong"
	}
	if FullyExplained(result) || len(result.Mistakes) > 0 && c != nil && c.Minimal == grader.Shortest {
		return "shows it"
	}
	return "goes wrong"
}

func firstMistakeID(result grader.Result) string {
	if len(result.Mistakes) == 0 {
		return ""
	}
	return result.Mistakes[0].ID
}

// FullyExplained reports whether the diagnosis explains all output and has a counterexample,
// so that no failed case needs to be shown.
func FullyExplained(result grader.Result) bool {
	return (len(result.Behavior) > 0 || len(result.Mistakes) > 0 && result.Mistakes[0].Exact()) && result.Counterexample != nil
}

// MinimalText returns a phrase on whether a smaller counterexample may exist. Its argument is the
// Minimal field of a [grader.Counterexample].
func MinimalText(minimal string) string {
	switch minimal {
	case grader.Shortest:
		return "no shorter one was found"
	case grader.OneMinimal:
		return "none can be left out"
	default:
		return "a smaller one may exist"
	}
}

// SplitClaims divides the diagnosed mistakes into those to report in detail and the rest, which only mean
// that a stage is not implemented. The first mistake is reported in detail even if it is of the second
// kind, because the student may have written code for its stage without noticing that the code has no
// effect.
func SplitClaims(result grader.Result) (detailed, rest []grader.Claim) {
	for i, claim := range result.Mistakes {
		if claim.StandsFor(result.NotBegun) {
			begun := max(i, 1)
			return result.Mistakes[:begun], result.Mistakes[begun:]
		}
	}
	return result.Mistakes, nil
}

// EquivalentTexts returns a sentence for each other set of mistakes that would produce the same output
// as the diagnosed ones.
func EquivalentTexts(result grader.Result) []string {
	var texts []string
	for _, ids := range result.PrintsTheSame {
		texts = append(texts, "It could also be "+strings.Join(ids, " and ")+", which prints the same.")
	}
	return texts
}

// MistakeID returns id, followed by "?" if the diagnosis calls the mistake "likely" rather than "certain".
func MistakeID(id string, certain bool) string {
	if certain {
		return id
	}
	return id + "?"
}
