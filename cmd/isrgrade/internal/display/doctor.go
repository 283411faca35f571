package display

import (
	"fmt"
	"io"

	"github.com/fatih/color"

	"isrgrade/grader/report"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// Confinement lists the levels of confinement that this machine offers.
func Confinement(out io.Writer, survey runner.Report) {
	fmt.Fprintf(out, "\n%s\n", color.New(color.Bold).Sprint("Confinement"))
	for _, level := range survey.Levels {
		mark := ""
		if level.Level == survey.Taken {
			mark = "  <- used"
		}
		fmt.Fprintf(out, "  %-11s %s%s\n", level.Level, yesNo(level.Available), mark)
		for _, part := range []struct{ label, text string }{{"why: ", level.Why}, {"to get it: ", level.Remedy}} {
			if part.text != "" {
				fmt.Fprint(out, report.Wrapped(part.label+part.text, "      "))
			}
		}
		for _, left := range level.NotEnforced {
			fmt.Fprint(out, report.Wrapped("not enforced: "+left, "      "))
		}
	}
	fmt.Fprintf(out, "\n%s\n", color.New(color.Bold).Sprint("Machine"))
	for _, fact := range survey.Facts {
		fmt.Fprintf(out, "  %-30s %s\n", fact.Name, fact.Value)
	}
}

func yesNo(yes bool) string {
	if yes {
		return "yes"
	}
	return "no"
}

// Language writes whether a language works here, and with which tools.
func Language(out io.Writer, finding toolchain.Finding) {
	fmt.Fprintf(out, "  %-11s %s\n", finding.Language, yesNo(finding.Found))
	for _, tool := range finding.Tools {
		fmt.Fprintf(out, "      %-8s %s  %s\n", tool.Name, tool.Path, report.Visible(tool.Version))
	}
	if !finding.Found {
		fmt.Fprint(out, report.Wrapped(report.Visible(finding.Missing), "      "))
	}
}
