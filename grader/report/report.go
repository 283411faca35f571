// Package report writes results for people and for other programs. The text for a terminal and the HTML page are
// implemented in its internal packages. It knows no class; package pages writes the reports of one.
//
// A format is a function from a result and options to bytes. It does not grade, and reads no clock
// or file. Every format guarantees that:
//   - The same arguments produce the same bytes.
//   - The total is exactly Result.Score.
//   - Text from a submission (names, output, compiler messages) is escaped and has its control
//     characters replaced, so that a program cannot make a report run, load or hide anything.
//   - Hidden cases count toward the score. A report shows only those details of them that
//     [result.Conceal] has left in the Result.
package report

import (
	"io"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/report/internal/terminal"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// Options tell a report how its reader can try a failure again. Each may be empty.
type Options = wording.Options

// A CheckCommand is a command line of "isrgrade check".
type CheckCommand = wording.CheckCommand

// TextOptions control how much WriteText shows.
type TextOptions = terminal.TextOptions

// WriteText writes a result for a terminal. Color carries no information of its own, so the report can
// be read without it.
func WriteText(w io.Writer, result result.Result, options TextOptions) error {
	return terminal.Write(w, result, options, terminal.Stages, terminal.Findings, terminal.Summary)
}

// WriteStages writes the first part of [WriteText]'s report: the heading and the table of points per stage. It can be called
// before the diagnosis has run.
func WriteStages(w io.Writer, result result.Result, options TextOptions) error {
	return terminal.Write(w, result, options, terminal.Stages)
}

// WriteFindings writes the part of [WriteText]'s report that follows [WriteStages]: each fault with its trace and its source
// lines, and then the summary.
func WriteFindings(w io.Writer, result result.Result, options TextOptions) error {
	return terminal.Write(w, result, options, terminal.Findings, terminal.Summary)
}

// WriteBeforeSearch is like [WriteFindings] for the result early, which is graded and diagnosed, but for which the
// search for the faulty source line is still running. Call [WriteAfterSearch] when the search has ended.
func WriteBeforeSearch(w io.Writer, early result.Result, options TextOptions) error {
	return terminal.WriteBeforeSearch(w, early, options)
}

// WriteAfterSearch adds a few rows to the report that [WriteBeforeSearch] wrote for the result early: the source lines
// that the result final has, or why it has none. They change no finding. The argument wasStopped says that the user has
// ended the search.
func WriteAfterSearch(w io.Writer, early, final result.Result, wasStopped bool, options TextOptions) error {
	return terminal.WriteAfterSearch(w, early, final, wasStopped, options)
}

// WriteDiff writes a unified diff for each failed case, and then the points. Without the option Verbose, it only counts
// the hidden cases. The result must have been graded with the grader's option DiffOnly.
func WriteDiff(w io.Writer, result result.Result, options TextOptions) error {
	return terminal.WriteDiff(w, result, options)
}

// WriteJSON writes a result as indented JSON.
//
// It escapes invisible characters. It also escapes <, > and &, because results may be pasted into HTML
// pages. A byte that is not valid UTF-8 is written as text such as \xff.
func WriteJSON(w io.Writer, r result.Result) error { return WriteJSONWith(w, r, Options{}) }

// WriteJSONWith is like [WriteJSON], with options.
func WriteJSONWith(w io.Writer, r result.Result, options Options) error {
	document := result.NewDocument(r)
	document.CommandLine = options.Command.String()
	return writeDocument(w, "the result", textfmt.MapStrings(document, textfmt.VisibleBytes))
}

// FirstFindingOf returns the finding that the report of r lists first, with the trace that shows it. The next check can pass
// it as the grader's option LastFinding, to learn whether the student has fixed it. FirstFindingOf returns the zero value if
// there is no finding, or if the first one has no trace or only names the stage to write next.
func FirstFindingOf(r result.Result) result.FirstFinding { return findings.FirstFindingOf(r) }

// IsGone reports whether the student has fixed last, the first finding of the previous check. The result r must have been
// graded with last as the grader's option LastFinding.
func IsGone(last result.FirstFinding, r result.Result) bool { return findings.IsGone(last, r) }

// YAMLString returns text as a quoted YAML scalar that is safe to print.
func YAMLString(text string) string { return wording.YAMLString(text) }
