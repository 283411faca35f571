package main

import (
	"io"
	"path/filepath"
	"strings"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/runner/toolchain"
)

// reportFormat is one value of check --format.
type reportFormat struct {
	name  string
	write reportWriter
	// forAutograder marks a format for a grading platform. Students there do not see standard error, so
	// a submission without a program must produce a report instead of only an error message.
	forAutograder bool
	// forTerminal marks a format that is read in a terminal. Its report shows what changed since the last
	// check.
	forTerminal bool
	// runsAll marks a format whose report may be used as a grade, so the check must not skip any case.
	runsAll bool
}

type reportWriter func(io.Writer, grader.Result, report.TextOptions) error

func reportFormats() []reportFormat {
	noOptions := func(write func(io.Writer, grader.Result) error) reportWriter {
		return func(w io.Writer, result grader.Result, _ report.TextOptions) error { return write(w, result) }
	}
	return []reportFormat{
		{name: "text", write: report.WriteText, forTerminal: true},
		{name: "json", write: noOptions(report.WriteJSON)},
		{name: "junit", write: noOptions(report.WriteJUnit), runsAll: true},
		{name: "html", write: noOptions(writeHTML)},
		{name: "tap", write: noOptions(report.WriteTAP), runsAll: true},
		{name: "tap13", write: noOptions(report.WriteTAP13), runsAll: true},
		{name: "line", write: noOptions(writeLines)},
		{name: "sarif", write: noOptions(writeSARIF), runsAll: true},
		{name: "github", write: noOptions(writeGitHubStep), forAutograder: true, runsAll: true},
		{name: "gradescope", write: noOptions(writeGradescope), forAutograder: true, runsAll: true},
	}
}

func formatNames() []string {
	var names []string
	for _, format := range reportFormats() {
		names = append(names, format.name)
	}
	return names
}

func findFormat(name string) (reportFormat, error) {
	for _, format := range reportFormats() {
		if format.name == name {
			return format, nil
		}
	}
	return reportFormat{}, usage.Errorf("--format is %q; give one of %s", name, strings.Join(formatNames(), ", "))
}

func writeHTML(w io.Writer, result grader.Result) error {
	return report.WriteHTML(w, result, config.FindTrack)
}

func writeGradescope(w io.Writer, result grader.Result) error {
	// Hidden is Gradescope's visibility setting for hidden cases.
	return report.WriteGradescope(w, result, report.GradescopeOptions{Show: grader.ShowFull, Hidden: "hidden"})
}

func writeLines(w io.Writer, result grader.Result) error {
	result.Sources = toolchain.Sources(result.Program, result.Language, result.Sources) // a folder's source files, the likeliest main file first
	return report.WriteLines(w, result)
}

func writeSARIF(w io.Writer, result grader.Result) error {
	return report.WriteSARIF(w, withRelativePaths(result))
}

// withRelativePaths makes paths relative to the current directory where possible. In a GitHub Actions
// workflow the current directory is the root of the repository.
func withRelativePaths(result grader.Result) grader.Result {
	result.Sources = toolchain.Sources(result.Program, result.Language, result.Sources)
	if relative, err := filepath.Rel(config.Absolute("."), result.Program); err == nil && filepath.IsLocal(relative) {
		result.Program = relative
	}
	result.Program = filepath.ToSlash(result.Program)
	return result
}
