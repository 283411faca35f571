package hints

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// debugPrintHint returns the hint about the debug prints that were removed from the runs. A debug print is a line on
// standard output that is not meant as a reply. The hint quotes such a line only from a visible case in which it is
// proven to be one, because the run has enough replies without it.
func debugPrintHint(cleaned []trial.Run) result.Hint {
	hint := result.Hint{Kind: DebugPrint, Title: "a debug print on standard output", FixFirst: true}
	outlook := "Its other lines are right"
	if slices.ContainsFunc(cleaned, trial.IsFailure) {
		outlook = "The program also fails without them; the diagnosis looks only at its other lines"
	}
	hint.Advice = "Remove debug prints, or send them to standard error. " + outlook

	at := slices.IndexFunc(cleaned, func(r trial.Run) bool { return r.Debug.Proven && !r.Hidden })
	if at < 0 { // the text or the number of the lines could leak a hidden case's input
		hint.InHiddenCase = true
		hint.Problem = "some lines on standard output are not replies"
		return hint
	}
	line := "an empty line"
	if first := cleaned[at].Debug.FirstLine; first != "" {
		line = "`" + first + "`"
	}
	hint.Case = cleaned[at].Name
	hint.Problem = "the program prints " + line + " on standard output, which is not a reply"
	return hint
}
