package display

import (
	"fmt"
	"io"

	"github.com/fatih/color"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/report"
)

// Cases lists cases by stage, each with its title.
func Cases(out io.Writer, found []cases.Case) {
	stage := ""
	for _, one := range found {
		if one.Stage != stage {
			stage = one.Stage
			fmt.Fprintf(out, "%s\n", color.New(color.Bold).Sprint(stage))
		}
		fmt.Fprintf(out, "  %s\n      %s\n", one.Name, one.Trace.Title())
	}
}

// Generated writes how many mistakes a generated suite exposes, and how many pairs of mistakes it tells
// apart.
func Generated(w io.Writer, dir string, seed uint64, result gen.Result) {
	aim := len(result.Aim)
	fmt.Fprintf(w, "seed %d: %s in %s, chosen from %d\n", seed,
		report.Plural(len(result.Cases), "trace", "traces"), dir, result.Candidates)
	fmt.Fprintf(w, "they expose %d of %d mistakes and tell apart %d of %d pairs\n",
		aim-len(result.Survivors), aim, aim*(aim-1)/2-unseparated(result), aim*(aim-1)/2)
	for _, mistake := range result.Survivors {
		fmt.Fprintf(w, "  not exposed: %s\n", mistake.ID)
	}
	for _, pair := range result.Unseparated {
		fmt.Fprintf(w, "  not told apart: %s and %s\n", pair[0].ID, pair[1].ID)
	}
}

// unseparated counts the pairs of mistakes that no trace distinguishes. That includes every pair of
// mistakes that no trace exposes (result.Survivors), since both print the same output as a correct
// program.
func unseparated(result gen.Result) int {
	survivors := len(result.Survivors)
	return len(result.Unseparated) + survivors*(survivors-1)/2
}
