package wording

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases/gen"
	"isrgrade/grader"
)

// ClaimText says a claim in one line, with its grounds.
func ClaimText(claim grader.Claim) string {
	return Certainty(claim) + ": " + claim.Title + " (" + claim.ID + "), explains " +
		strconv.Itoa(claim.Explains) + " of " + Plural(claim.Of, "failed case", "failed cases")
}

func Certainty(claim grader.Claim) string {
	if claim.Certain {
		return "certain"
	}
	return "likely"
}

func WithoutQuotedError(hints []string, quoted *grader.QuotedError) []string {
	return slices.DeleteFunc(slices.Clone(hints), func(hint string) bool { return quoted != nil && hint == quoted.Hint })
}

func ExposingCases(table gen.Table, mistake int) []string {
	var names []string
	for c, exposed := range table.Exposed[mistake] {
		if exposed {
			names = append(names, table.Cases[c])
		}
	}
	return names
}

// RepeatsCounterexample says that the counterexample comes again where what no name explains is told,
// which is all that it shows.
func RepeatsCounterexample(result grader.Result) bool {
	c, rest := result.Counterexample, result.Remaining
	return len(result.Mistakes) > 0 && c != nil && rest != nil && rest.Counterexample != nil && c.Trace == rest.Counterexample.Trace
}

// CounterexampleEffect says what the counterexample is of, if there is one. Beside a likely mistake
// one that was reduced may show something else.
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

// firstMistakeID gives the id of the mistake that is told in full; "" for none.
func firstMistakeID(result grader.Result) string {
	if len(result.Mistakes) == 0 {
		return ""
	}
	return result.Mistakes[0].ID
}

// FullyExplained says that nothing but the named mistakes is to be mended, so that
// their words and the smallest trace are enough to read.
func FullyExplained(result grader.Result) bool {
	return (len(result.Behavior) > 0 || len(result.Mistakes) > 0 && result.Mistakes[0].Exact()) && result.Counterexample != nil
}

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

// SplitClaims parts the mistakes in those that are told in full and the rest, which only say that
// a stage is not begun. Where nothing else is wrong the one of the next stage is told: it may
// be written and without effect.
func SplitClaims(result grader.Result) (told, rest []grader.Claim) {
	for i, claim := range result.Mistakes {
		if claim.StandsFor(result.NotBegun) {
			begun := max(i, 1)
			return result.Mistakes[:begun], result.Mistakes[begun:]
		}
	}
	return result.Mistakes, nil
}

// EquivalentTexts tells of the other sets of mistakes that print the same.
func EquivalentTexts(result grader.Result) []string {
	var texts []string
	for _, ids := range result.PrintsTheSame {
		texts = append(texts, "It could also be "+strings.Join(ids, " and ")+", which prints the same.")
	}
	return texts
}
