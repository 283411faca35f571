package display

import (
	"fmt"
	"io"
	"slices"

	"github.com/fatih/color"

	"isrgrade/cases"
	"isrgrade/grader/report"
)

// Stage writes a stage's rule and explains its example. If found, the stage's cases, lacks the example, it
// explains the first case.
func Stage(out io.Writer, stage cases.Stage, found []cases.Case) {
	fmt.Fprintf(out, "%s: %s\n\n%s", color.New(color.Bold).Sprint(stage.ID), stage.Title, report.Wrapped(stage.Rule, "  "))
	if len(found) == 0 {
		return
	}
	example := found[max(0, slices.IndexFunc(found, func(one cases.Case) bool { return one.Name == stage.ID+"/"+stage.Example }))]
	fmt.Fprintf(out, "\nAn example, the case %s (> marks what to print)\n", report.Visible(example.Name))
	Trace(out, example.Trace)
}
