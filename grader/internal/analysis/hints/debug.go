package hints

import (
	"fmt"
	"slices"

	"isrgrade/grader/internal/trial"
)

// addDebugPrints adds the hint about debug prints, if the program has some. A debug print is a line on standard output that is
// not meant as a reply. The hint quotes such a line only from a visible case in which it is proven to be one, because the run
// has enough replies without it. addDebugPrints returns the runs without their debug prints, so that the other hints describe
// the program's other lines.
func (f *Found) addDebugPrints(runs []trial.Run) []trial.Run {
	runs, found := trial.WithoutDebugPrints(runs)
	if !found {
		return runs
	}
	at := slices.IndexFunc(runs, func(r trial.Run) bool { return r.Debug.Proven && !r.Hidden })
	// By default the hint gives no details, because the text or the number of the lines could leak a hidden case's input.
	text := "a hidden case: some lines on standard output are not replies"
	if at >= 0 {
		debug := runs[at].Debug
		line := "an empty line"
		if debug.FirstLine != "" {
			line = "`" + debug.FirstLine + "`"
		}
		text = fmt.Sprintf("%s: the program prints %s on standard output, which is not a reply", runs[at].Label(), line)
	}
	text += ". Remove debug prints, or send them to standard error. "
	if slices.ContainsFunc(runs, func(r trial.Run) bool { return r.Failed() }) {
		text += "The program also fails without them; the diagnosis looks only at its other lines"
	} else {
		text += "Its other lines are right"
	}
	f.Hints, f.FixFirst = append(f.Hints, text), &Fault{DebugPrint, "a debug print on standard output", text}
	return runs
}
