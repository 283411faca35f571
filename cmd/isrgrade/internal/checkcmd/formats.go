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
	shared := func(write func(io.Writer, result.Result, report.Options) error) reportWriter {
		return func(w io.Writer, r result.Result, text report.TextOptions) error { return write(w, r, text.Options) }
	}
	return []reportFormat{
		{name: "text", write: report.WriteText, forTerminal: true},
		{name: "json", write: shared(report.WriteJSONWith)},
		{name: "junit", write: shared(report.WriteJUnitWith), runsAll: true},
		{name: "html", write: shared(writeHTML)},
		{name: "tap", write: writeTAP(14), runsAll: true},
		{name: "tap13", write: writeTAP(13), runsAll: true},
		{name: "line", write: shared(writeLines)},
		{name: "sarif", write: shared(writeSARIF), runsAll: true},
		{name: "github", write: shared(writeGitHubStep), forAutograder: true, runsAll: true},
		{name: "gradescope", write: shared(writeGradescope), forAutograder: true, runsAll: true},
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

func writeTAP(version int) reportWriter {
	return func(w io.Writer, r result.Result, text report.TextOptions) error {
		return report.WriteTAPWith(w, r, text.Options, version)
	}
}

func writeHTML(w io.Writer, r result.Result, options report.Options) error {
	return report.NewPageWriter(config.FindTrack)(w, r, report.PageOptions{Options: options})
}

func writeGradescope(w io.Writer, r result.Result, options report.Options) error {
	// The option Hidden is the visibility that Gradescope gives to hidden cases. With "hidden", students never see them.
	all := report.GradescopeOptions{Options: options, Show: result.ShowFull, Hidden: "hidden"}
	return report.WriteGradescope(w, r, all)
}

func writeLines(w io.Writer, r result.Result, _ report.Options) error {
	// If the program is a folder, the report must still point to a file. List its source files, the likeliest main file
	// first.
	r.Sources = toolchain.Sources(r.Program, r.Language, r.Sources)
	return report.WriteLines(w, r)
}

func writeSARIF(w io.Writer, r result.Result, _ report.Options) error {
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
