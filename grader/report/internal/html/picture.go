package html

import (
	"fmt"
	"io"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/report/internal/findings"
	"isrgrade/grader/report/internal/picture"
	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/dialect"
)

// newPicture draws the trace or the case of a finding. It returns nil if there is none, or if it cannot be parsed.
func newPicture(result result.Result, finding findings.Finding, tracks Tracks) *picture.Picture {
	scene, text := sceneOf(finding)
	track, found := tracks(result.Track)
	if !found {
		return nil
	}
	track, err := trackInDialect(track, result)
	if err != nil {
		return nil
	}
	trace, err := track.Parse("picture", []byte(text))
	if err != nil || len(trace.Steps) == 0 {
		return nil
	}
	scene.Trace = trace
	return new(picture.Draw(scene))
}

// trackInDialect returns the track in the dialect (format of input and output) that the result was
// graded in.
func trackInDialect(track cases.Track, result result.Result) (cases.Track, error) {
	if result.DialectFile != "" || !dialect.IsName(result.Dialect) {
		return dialect.Parse(track, result.Dialect, []byte(result.DialectFile))
	}
	return dialect.Open(track, result.Dialect)
}

// sceneOf returns a Scene with the wrong output line that a finding shows, and the text of its trace. The caller
// parses the text and sets Scene.Trace.
func sceneOf(finding findings.Finding) (picture.Scene, string) {
	switch trace, c := finding.Trace, finding.Case; {
	case trace != nil:
		return picture.Scene{Line: trace.Line, Expected: wording.LineAt(trace.Expected, trace.Line), Actual: wording.LineAt(trace.Actual, trace.Line)}, trace.Trace
	case c != nil:
		return picture.Scene{Line: c.Line, Expected: c.Expected, Actual: c.Actual}, strings.Join(c.Evidence.Trace, "\n")
	}
	return picture.Scene{}, ""
}

// WritePicture draws a trace as an HTML fragment. The other arguments are the number of the first wrong output
// line, or 0, and its expected and actual text.
func WritePicture(w io.Writer, trace *cases.Trace, line int, expected, actual string) error {
	shown := picture.Draw(picture.Scene{Trace: trace, Line: line, Expected: expected, Actual: actual})
	if err := templates().ExecuteTemplate(w, "picture", shown); err != nil {
		return fmt.Errorf("write the picture: %w", err)
	}
	return nil
}

// Style returns the style sheet of the pages.
func Style() string { return style }
