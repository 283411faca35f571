package report

import (
	"io"

	"isrgrade/cases"
	"isrgrade/grader/internal/webpage"
	"isrgrade/grader/report/internal/html"
	"isrgrade/grader/result"
)

// Tracks looks up a track by its id.
type Tracks = html.Tracks

// WriteHTML writes a result as a self-contained page without scripts. The page includes a picture of a
// failing trace. To draw it, WriteHTML looks up the result's track in tracks and replays the trace by
// that track's rules.
func WriteHTML(w io.Writer, r result.Result, tracks Tracks) error {
	return NewPageWriter(tracks)(w, r, PageOptions{})
}

// PageOptions hold what a page shows besides the result.
type PageOptions = html.PageOptions

// A ScoreStep is one change of a score on a page.
type ScoreStep = html.ScoreStep

// A Fact is a named value that a report lists, unless the value is empty.
type Fact = html.Fact

// A PageWriter writes a page as [WriteHTML] does, with options. It is not safe for concurrent use.
type PageWriter func(w io.Writer, r result.Result, options PageOptions) error

// NewPageWriter returns a function that writes the page of a submission. For many pages it is quicker than
// [WriteHTML], because it loads each dialect only once.
func NewPageWriter(tracks Tracks) PageWriter {
	dialects := &html.Dialects{Tracks: tracks}
	return func(w io.Writer, r result.Result, options PageOptions) error {
		return html.Write(w, r, dialects, options)
	}
}

// WritePicture draws a trace as an HTML fragment for a page that uses [Style]. The argument line is the
// 1-based number of the first wrong output line, or 0 if no line is wrong. The arguments expected and
// actual are the correct text of that line and the text that the program printed.
func WritePicture(w io.Writer, trace *cases.Trace, line int, expected, actual string) error {
	return html.WritePicture(w, trace, line, expected, actual)
}

// Style returns the style sheet of the pages.
func Style() string { return webpage.Style() }
