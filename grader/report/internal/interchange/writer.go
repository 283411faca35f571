// Package interchange writes the formats that other programs read: CSV, JUnit XML, TAP,
// SARIF, compiler-style lines, and those of GitHub, Gradescope and Classroom 50.
package interchange

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// seconds formats milliseconds as seconds without rounding.
func seconds(ms int64) string { return fmt.Sprintf("%d.%03d", ms/1000, ms%1000) }

// errWriter keeps the first error and skips later writes.
type errWriter struct {
	w   io.Writer
	err error
}

func (out *errWriter) text(s string) {
	if out.err == nil {
		_, out.err = io.WriteString(out.w, s)
	}
}

func (out *errWriter) printf(format string, args ...any) { out.text(fmt.Sprintf(format, args...)) }

// json writes v as indented JSON, with prefix before every line but the first.
func (out *errWriter) json(v any, prefix string) {
	text, err := textfmt.JSON(v, prefix)
	out.err = cmp.Or(out.err, err)
	out.text(string(text))
}

func (out *errWriter) xml(v any, prefix string) {
	text, err := xml.MarshalIndent(v, prefix, "  ")
	out.err = cmp.Or(out.err, err)
	out.text(string(text) + "\n")
}

func (out *errWriter) wrapError(doing string) error {
	if out.err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", doing, out.err)
}

// writeDocument writes v as a JSON file. The argument name describes the file in error messages.
func writeDocument(w io.Writer, name string, v any) error {
	out := &errWriter{w: w}
	out.json(v, "")
	out.text("\n")
	return out.wrapError("write " + name)
}

// editionText names the exercise and its edition in a format that has no heading for them. It returns "" if the result
// has no edition.
func editionText(r result.Result) string {
	if r.Edition == 0 {
		return ""
	}
	return "Graded on the " + wording.Exercise(r) + "."
}
