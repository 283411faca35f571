package wording

import (
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/grader/result"
)

// Certainty returns how sure the diagnosis is that the program has a mistake: "certain" or "likely".
func Certainty(claim result.Claim) string {
	if claim.Certain {
		return "certain"
	}
	return "likely"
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

// ShownMistakes returns the diagnosed mistakes for which a trace was found on which the program makes that
// mistake alone. Reports describe only these.
func ShownMistakes(r result.Result) []result.Claim {
	return slices.DeleteFunc(slices.Clone(r.Mistakes), func(claim result.Claim) bool { return !claim.IsShown() })
}

// CounterexampleEffect returns the words that complete the heading "the smallest trace that ..." for
// r.Counterexample, which must not be nil. It returns "shows it" only if the trace is known to show the
// diagnosed mistake, because a trace that was shrunk from a failed case may show a different fault.
func CounterexampleEffect(r result.Result) string {
	c, mistakes := r.Counterexample, r.Mistakes
	switch {
	// Do not claim that the trace shows the reported mistake if the program is unfinished, or if the trace might show one of
	// the diagnosed mistakes that the report leaves out (see ShownMistakes).
	case r.Step != nil, c.Mistake == "" && len(ShownMistakes(r)) < len(mistakes):
		return "goes wrong"
	case c.Mistake != "" && (len(mistakes) == 0 || c.Mistake != mistakes[0].ID):
		return "shows " + c.Mistake
	// The trace must show the reported fault in two situations: the program's only fault is one Behavior (a fault without a
	// name), or it has only named mistakes, and either they reproduce its output exactly or the trace is a mistake's shortest
	// example.
	case len(r.Behavior) == 1 && len(mistakes) == 0,
		len(r.Behavior) == 0 && len(mistakes) > 0 && (mistakes[0].Exact() || c.Minimal == result.Shortest):
		return "shows it"
	}
	return "goes wrong"
}

// MinimalText returns a phrase on whether a smaller counterexample may exist. Its argument is the
// Minimal field of a [result.Counterexample].
func MinimalText(minimal string) string {
	switch minimal {
	case result.Shortest:
		return "no shorter one was found"
	case result.OneMinimal:
		return "none can be left out"
	default:
		return "a smaller one may exist"
	}
}

// MistakeID returns id, followed by "?" if the diagnosis calls the mistake "likely" rather than "certain".
func MistakeID(id string, certain bool) string {
	if certain {
		return id
	}
	return id + "?"
}
