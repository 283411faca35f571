package html

import (
	"fmt"
	"io"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/report/internal/picture"
	"isrgrade/grader/result"
)

// newPicture lays out the timeline of an example's input. It returns nil if e is nil, if the result's track or dialect is
// unknown, or if the input is not a valid trace. It also does for a single command, which has no course of events to show.
func newPicture(result result.Result, e *findings.Example, tracks *Dialects) *picture.Picture {
	if e == nil {
		return nil
	}
	track := tracks.of(result)
	if track == nil {
		return nil
	}
	trace, err := track.Parse("picture", []byte(strings.Join(e.Input, "\n")))
	if err != nil || len(trace.Steps) < 2 {
		return nil
	}
	scene := picture.Scene{Trace: trace, Line: e.Line, Unconfirmed: rightLines(e) + 1}
	if showsOnlyCrash(e) {
		scene.Line, scene.CrashStep = 0, crashStep(e)
	} else if wording.HasWrongField(e.Difference) {
		scene.Expected, scene.Actual = e.Expected[0], e.Actual[0]
	}
	drawn := picture.Draw(scene)
	if drawn.Divergence != nil {
		drawn.Divergence.Expected = nil // the example above the picture has these lines
	}
	return &drawn
}

// Dialects is a cache of tracks, each loaded in a dialect. It is shared between the pages of a
// class, because loading a dialect takes longer than writing the rest of a page.
type Dialects struct {
	Tracks Tracks
	opened map[[3]string]*cases.Track
}

// of returns the result's track, loaded in the dialect that the result was graded in. It returns nil if the track is unknown
// or the dialect cannot be loaded.
func (d *Dialects) of(result result.Result) *cases.Track {
	key := [3]string{result.Track, result.Dialect, result.DialectFile}
	if track, known := d.opened[key]; known {
		return track
	}
	if d.opened == nil {
		d.opened = map[[3]string]*cases.Track{}
	}
	d.opened[key] = nil
	if track, found := d.Tracks(result.Track); found {
		if track, err := trackInDialect(track, result); err == nil {
			d.opened[key] = &track
		}
	}
	return d.opened[key]
}

// trackInDialect returns the track in the dialect that the result was
// graded in.
func trackInDialect(track cases.Track, result result.Result) (cases.Track, error) {
	if result.DialectFile != "" || !dialect.IsName(result.Dialect) {
		return dialect.Parse(track, result.Dialect, []byte(result.DialectFile))
	}
	return dialect.Open(track, result.Dialect)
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
