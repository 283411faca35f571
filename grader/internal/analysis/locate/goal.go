package locate

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/runner"
)

// Goal describes what a program must pass for a small edit of its source to count as a fix.
type Goal struct {
	Limits runner.Limits
	Strict bool // require the exact output format
	// Cases lists the cases that a fix must pass. The program can read them, so none may be hidden. The
	// search starts from the first case that fails.
	Cases []trial.Case
	// Stages, if not nil, lists stage ids. If no fix passes all cases, a fix that passes the cases of these
	// stages is accepted.
	Stages []string
	// StagesOnly stops the search at such a fix, instead of seeking a second edit for the other stages.
	StagesOnly bool
	// The first cases each show one fault of the program. Faults[i] is the key of that fault for Cases[i], such
	// as the id of a mistake; see [grader.Example].
	Faults []string
}

// required reports for each case whether a fix must pass it.
func (g Goal) required() (required []bool) {
	for _, c := range g.Cases {
		required = append(required, g.Stages == nil || slices.Contains(g.Stages, c.Stage))
	}
	return required
}

// isRight reports whether an output is right for the case with the given index.
func (g Goal) isRight(index int, output []byte) bool {
	c := g.Cases[index]
	output, _ = c.SplitDebugPrints(output) // debug prints have their own hint, and would hide every fix
	return trial.Compare(c.Trace, c.Expected, output, g.Strict || c.Public).FirstDiff == nil
}
