package wording

import (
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

// RepeatsCounterexample reports whether the result's counterexample (a small trace on which the program
// fails) is the same as the counterexample for the failures that no named mistake explains. Reports then
// show the trace only once, in the section on those failures.
func RepeatsCounterexample(result grader.Result) bool {
	c, rest := result.Counterexample, result.Remaining
	return len(result.Mistakes) > 0 && c != nil && rest != nil && rest.Counterexample != nil && c.Trace == rest.Counterexample.Trace
}

// CounterexampleEffect returns the words that complete the heading "the smallest trace that ...". It
// returns "shows it" only if the trace is known to show the diagnosed mistake, because a trace that was
// shrunk from a failed case may show a different fault.
func CounterexampleEffect(result grader.Result) string {
	c := result.Counterexample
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
		return "no shorter one does"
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
