package display

import (
	"fmt"
	"io"

	"isrgrade/internal/textfmt"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/versions"
)

const detailIndent = "      "

// Confinement lists the levels of confinement (of the sandbox) that this machine offers.
func Confinement(out io.Writer, survey runner.Report) {
	fmt.Fprintf(out, "\n%s\n", bold("Confinement"))
	for _, level := range survey.Levels {
		mark := ""
		if level.Level == survey.Taken { // the level that "auto" selects
			mark = "  <- used"
		}
		fmt.Fprintf(out, "  %-11s %s%s\n", level.Level, yesNo(level.Available), mark)
		if level.Why != "" {
			fmt.Fprint(out, textfmt.Wrapped("why: "+level.Why, detailIndent))
		}
		if level.Remedy != "" {
			fmt.Fprint(out, textfmt.Wrapped("to get it: "+level.Remedy, detailIndent))
		}
		for _, limit := range level.NotEnforced {
			fmt.Fprint(out, textfmt.Wrapped("not enforced: "+limit, detailIndent))
		}
	}
	fmt.Fprintf(out, "\n%s\n", bold("Machine"))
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
		fmt.Fprintf(out, "      %-8s %s  %s\n", tool.Name, tool.Path, textfmt.Visible(tool.Version))
	}
	for _, older := range finding.Older {
		listed := versions.Listed(older.Name)
		text := fmt.Sprintf("%s is older than %s, which assignments are written for", older, listed)
		fmt.Fprint(out, textfmt.Wrapped(text, detailIndent))
	}
	if finding.Note != "" {
		fmt.Fprint(out, textfmt.Wrapped(finding.Note, detailIndent))
	}
	if !finding.Found {
		fmt.Fprint(out, textfmt.Wrapped(textfmt.Visible(finding.Missing), detailIndent))
	}
}
