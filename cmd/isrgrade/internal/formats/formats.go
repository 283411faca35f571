// Package formats lists the report formats of check --format.
package formats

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

// Format is a way to write a result.
type Format struct {
	name  string
	Write func(w io.Writer, result grader.Result, options report.TextOptions) error
	// ForAutograder marks a format for a grading platform. Students there do not see standard error, so
	// a submission without a program must produce a report instead of only an error message.
	ForAutograder bool
	// ForPeople marks a format that is read in a terminal. Its report shows what changed since the last
	// check.
	ForPeople bool
	// RunsAll marks a format whose report may be used as a grade, so the check must not skip any case.
	RunsAll bool
}

func all() []Format {
	plain := func(write func(io.Writer, grader.Result) error) func(io.Writer, grader.Result, report.TextOptions) error {
		return func(w io.Writer, result grader.Result, _ report.TextOptions) error { return write(w, result) }
	}
	return []Format{
		{name: "text", ForPeople: true, Write: report.WriteText},
		{name: "json", Write: plain(report.WriteJSON)},
		{name: "junit", Write: plain(report.WriteJUnit), RunsAll: true},
		{name: "html", Write: plain(writeHTML)},
		{name: "tap", Write: plain(report.WriteTAP), RunsAll: true},
		{name: "tap13", Write: plain(report.WriteTAP13), RunsAll: true},
		{name: "line", Write: plain(writeLines)},
		{name: "sarif", Write: plain(writeSARIF), RunsAll: true},
		{name: "github", Write: plain(writeGitHubStep), ForAutograder: true, RunsAll: true},
		{name: "gradescope", Write: plain(func(w io.Writer, result grader.Result) error {
			return report.WriteGradescope(w, result, report.GradescopeOptions{Show: grader.ShowFull, Hidden: "hidden"})
		}), ForAutograder: true, RunsAll: true},
	}
}

func writeLines(w io.Writer, result grader.Result) error {
	result.Sources = toolchain.Sources(result.Program, result.Language, result.Sources)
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

// Names lists the formats, separated by commas.
func Names() string {
	var names []string
	for _, one := range all() {
		names = append(names, one.name)
	}
	return strings.Join(names, ", ")
}

// Find returns the format with this name.
func Find(name string) (Format, error) {
	for _, one := range all() {
		if one.name == name {
			return one, nil
		}
	}
	return Format{}, usage.Errorf("--format is %q; give one of %s", name, Names())
}

func writeHTML(w io.Writer, result grader.Result) error {
	return report.WriteHTML(w, result, config.FindTrack)
}
