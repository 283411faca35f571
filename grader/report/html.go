package report

import (
	"io"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/report/internal/html"
)

// Tracks looks up a track by its id.
type Tracks = html.Tracks

// Source is the source code of a submission, for its page.
type Source = html.Source

// SourceFile is one file of a Source.
type SourceFile = html.SourceFile

// WriteHTML writes a result as a self-contained page without scripts. The picture follows
// the rules of the result's track.
func WriteHTML(w io.Writer, result grader.Result, tracks Tracks) error {
	return html.WriteHTMLWithSource(w, result, tracks, Source{})
}

// WriteHTMLWithSource is like WriteHTML, but also shows the program's source.
func WriteHTMLWithSource(w io.Writer, result grader.Result, tracks Tracks, source Source) error {
	return html.WriteHTMLWithSource(w, result, tracks, source)
}

// WriteIndex writes the self-contained page of a class: statistics, mistakes, and a table
// of submissions. Only sorting and searching need JavaScript.
func WriteIndex(w io.Writer, index Index) error { return html.WriteIndex(w, index) }

// WritePicture draws a trace as an HTML fragment for a page that uses Style. line is the
// 1-based output line where the program prints actual instead of expected, or 0 if none
// differs.
func WritePicture(w io.Writer, trace *cases.Trace, line int, expected, actual string) error {
	return html.WritePicture(w, trace, line, expected, actual)
}

// Style returns the style sheet of the pages.
func Style() (string, error) { return html.Style(), nil }
