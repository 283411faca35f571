package checkcmd

import (
	"io"
	"path/filepath"
	"strings"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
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

type reportWriter func(io.Writer, result.Result, report.TextOptions) error

func reportFormats() []reportFormat {
	noOptions := func(write func(io.Writer, result.Result) error) reportWriter {
		return func(w io.Writer, r result.Result, _ report.TextOptions) error { return write(w, r) }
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

func writeHTML(w io.Writer, r result.Result) error {
	return report.WriteHTML(w, r, config.FindTrack)
}

func writeGradescope(w io.Writer, r result.Result) error {
	// The option Hidden is the visibility that Gradescope gives to hidden cases. With "hidden", students never see them.
	return report.WriteGradescope(w, r, report.GradescopeOptions{Show: result.ShowFull, Hidden: "hidden"})
}

func writeLines(w io.Writer, r result.Result) error {
	// If the program is a folder, the report must still point to a file. List its source files, the likeliest main file
	// first.
	r.Sources = toolchain.Sources(r.Program, r.Language, r.Sources)
	return report.WriteLines(w, r)
}

func writeSARIF(w io.Writer, r result.Result) error {
	return report.WriteSARIF(w, withRelativePaths(r))
}

// withRelativePaths makes paths relative to the current directory where possible. In a GitHub Actions
// workflow the current directory is the root of the repository.
func withRelativePaths(r result.Result) result.Result {
	r.Sources = toolchain.Sources(r.Program, r.Language, r.Sources)
	if relative, err := filepath.Rel(config.Absolute("."), r.Program); err == nil && filepath.IsLocal(relative) {
		r.Program = relative
	}
	r.Program = filepath.ToSlash(r.Program)
	return r
}

// formatNote returns a note if the name of the report's file suggests another format than the default, or nil.
func formatNote(output string) []string {
	byExtension := map[string]string{
		".html": "html", ".htm": "html", ".json": "json", ".xml": "junit", ".tap": "tap", ".sarif": "sarif",
	}
	meant, found := byExtension[strings.ToLower(filepath.Ext(output))]
	if !found {
		return nil
	}
	return []string{output + " gets the report as plain text; you probably want --format " + meant}
}
