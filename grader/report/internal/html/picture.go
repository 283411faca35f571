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

// pictureView is a picture with the table that says the same.
type pictureView struct {
	picture.Picture
	Of string
}

// newPictureView draws the counterexample or, without one, the first failure that
// has evidence. A trace that cannot be read is not drawn.
func newPictureView(result grader.Result, tracks Tracks) *pictureView {
	of, drawing, text := chooseScene(result)
	track, found := tracks(result.Track)
	if !found {
		return nil
	}
	track, err := trackInDialect(track, result)
	if err != nil {
		return nil
	}
	trace, err := track.Parse(of, []byte(text))
	if err != nil || len(trace.Steps) == 0 {
		return nil
	}
	drawing.Trace = trace
	return &pictureView{Picture: picture.Draw(drawing), Of: wording.VisibleLines(of)}
}

// trackInDialect gives the track in the dialect that the result was graded in.
func trackInDialect(track cases.Track, result grader.Result) (cases.Track, error) {
	if result.DialectFile != "" || !dialect.IsName(result.Dialect) {
		return dialect.Parse(track, result.Dialect, []byte(result.DialectFile))
	}
	return dialect.Open(track, result.Dialect)
}

// chooseScene chooses what to draw, and gives its name and the text of its trace.
func chooseScene(result grader.Result) (string, picture.Scene, string) {
	if found := result.Counterexample; found != nil {
		line := found.Line
		return "the counterexample", picture.Scene{Line: line, Expected: wording.LineAt(found.Expected, line), Actual: wording.LineAt(found.Actual, line)}, found.Trace
	}
	for _, one := range wording.FailedCases(result) {
		if one.Evidence != nil {
			return wording.CaseName(one), picture.Scene{Line: one.Line, Expected: one.Expected, Actual: one.Actual}, strings.Join(one.Evidence.Trace, "\n")
		}
	}
	return "", picture.Scene{}, ""
}

// WritePicture draws a trace as a part of a page that has the reports' Style. line is
// the line of output, from 1, in which a program prints actual instead of expected; 0
// when none differs.
func WritePicture(w io.Writer, trace *cases.Trace, line int, expected, actual string) error {
	loaded, err := loadPages()
	if err != nil {
		return fmt.Errorf("read the picture's template: %w", err)
	}
	shown := picture.Draw(picture.Scene{Trace: trace, Line: line, Expected: expected, Actual: actual})
	if err := loaded.templates.ExecuteTemplate(w, "picture", shown); err != nil {
		return fmt.Errorf("write the picture: %w", err)
	}
	return nil
}

// Style is the style sheet of the reports.
func Style() (string, error) {
	loaded, err := loadPages()
	if err != nil {
		return "", fmt.Errorf("read the reports' style: %w", err)
	}
	return string(loaded.style), nil
}
