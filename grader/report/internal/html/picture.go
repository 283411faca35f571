package html

import (
	"fmt"
	"io"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/report/internal/picture"
	"isrgrade/grader/report/internal/wording"
	"isrgrade/internal/dialect"
)

// pictureView is a picture with the name of the trace that it shows.
type pictureView struct {
	picture.Picture
	TraceName string
}

// newPictureView draws the result's counterexample, a small trace on which the program fails. If there
// is none, it draws the first failed case whose input was recorded. It returns nil if the trace cannot
// be parsed.
func newPictureView(result grader.Result, tracks Tracks) *pictureView {
	name, scene, text := chooseScene(result)
	track, found := tracks(result.Track)
	if !found {
		return nil
	}
	track, err := trackInDialect(track, result)
	if err != nil {
		return nil
	}
	trace, err := track.Parse(name, []byte(text))
	if err != nil || len(trace.Steps) == 0 {
		return nil
	}
	scene.Trace = trace
	return &pictureView{Picture: picture.Draw(scene), TraceName: wording.VisibleLines(name)}
}

// trackInDialect returns the track in the dialect (format of input and output) that the result was
// graded in.
func trackInDialect(track cases.Track, result grader.Result) (cases.Track, error) {
	if result.DialectFile != "" || !dialect.IsName(result.Dialect) {
		return dialect.Parse(track, result.Dialect, []byte(result.DialectFile))
	}
	return dialect.Open(track, result.Dialect)
}

// chooseScene chooses the trace to draw. It returns the trace's name, a Scene that holds the first wrong
// output line, and the trace's text. The caller parses the text and sets Scene.Trace.
func chooseScene(result grader.Result) (string, picture.Scene, string) {
	if found := result.Counterexample; found != nil {
		expected, actual := wording.LineAt(found.Expected, found.Line), wording.LineAt(found.Actual, found.Line)
		return "the counterexample", picture.Scene{Line: found.Line, Expected: expected, Actual: actual}, found.Trace
	}
	for _, c := range wording.FailedCases(result) {
		if c.Evidence != nil {
			scene := picture.Scene{Line: c.Line, Expected: c.Expected, Actual: c.Actual}
			return wording.CaseName(c), scene, strings.Join(c.Evidence.Trace, "\n")
		}
	}
	return "", picture.Scene{}, ""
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
