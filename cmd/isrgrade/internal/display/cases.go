package display

import (
	"fmt"
	"io"
	"slices"

	"github.com/fatih/color"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/internal/textfmt"
)

// Cases lists cases by stage, each with its title.
func Cases(out io.Writer, found []cases.Case) {
	stage := ""
	for _, c := range found {
		if c.Stage != stage {
			stage = c.Stage
			fmt.Fprintln(out, bold(stage))
		}
		fmt.Fprintf(out, "  %s\n      %s\n", c.Name, c.Trace.Title())
	}
}

// Generated writes how many mistakes a generated suite exposes, and the gaps that make gen exit with 1.
func Generated(w io.Writer, written string, result gen.Result) {
	mistakes := len(result.Aim) // Aim has the mistakes that the suite should expose
	fmt.Fprintf(w, "%s; they expose %d of %s\n", written, mistakes-len(result.Survivors),
		textfmt.Plural(mistakes, "mistake", "mistakes"))
	for _, mistake := range result.Survivors {
		fmt.Fprintf(w, "  not exposed: %s\n", mistake.ID)
	}
	if gap := Undistinguished(result.Unseparated, result.Inseparable); gap != "" {
		fmt.Fprintf(w, "  %s\n", gap)
	}
}

// Undistinguished describes the pairs of mistakes that no case distinguishes, or returns "". It omits the
// inseparable ones, for which no case could be written.
func Undistinguished(unseparated, inseparable []gen.Pair) string {
	var gaps []string
	for _, pair := range unseparated {
		isSame := func(other gen.Pair) bool { return other[0].ID == pair[0].ID && other[1].ID == pair[1].ID }
		if !slices.ContainsFunc(inseparable, isSame) {
			gaps = append(gaps, pair[0].ID+" from "+pair[1].ID)
		}
	}
	if len(gaps) == 0 {
		return ""
	}
	return "no case distinguishes " + textfmt.FirstFew(gaps, 1)
}

func bold(text string) string { return color.New(color.Bold).Sprint(text) }
