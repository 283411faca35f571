package main

import (
	"io"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/grader/report"
)

// printHelp prints help that fits 80 columns. It replaces the line wrapping of the cli package, which
// breaks examples apart and misaligns flags.
func printHelp(w io.Writer, template string, data any) {
	cli.HelpPrinterCustom(w, template, data, map[string]any{"wrap": wrapHelp})
}

// wrapHelp wraps a text that the template has already indented by offset columns. Each line
// is a paragraph, except that examples and indented lines are kept as they are.
func wrapHelp(text string, offset int) string {
	if names, description, isFlag := strings.Cut(text, "\t"); isFlag { // a tab separates a flag from its description
		names, _, _ = strings.Cut(names, " [ ") // the cli package writes a repeatable flag twice
		return names + "\n" + strings.TrimSuffix(report.Wrapped(description, "         "), "\n")
	}
	indent := strings.Repeat(" ", offset)
	var out strings.Builder
	for line := range strings.SplitSeq(text, "\n") {
		switch {
		case line == "":
			out.WriteString("\n")
		case strings.HasPrefix(line, "Example: "), strings.HasPrefix(line, " "):
			out.WriteString(indent + line + "\n")
		default:
			out.WriteString(report.Wrapped(line, indent))
		}
	}
	return strings.TrimSpace(out.String())
}
