// Package machine writes the formats that other programs read: JSON, CSV, JUnit XML, TAP,
// SARIF, compiler-style lines, and those of GitHub, Gradescope and Classroom 50.
package machine

import (
	"fmt"
	"io"
)

// seconds writes ms as seconds, exactly.
func seconds(ms int64) string { return fmt.Sprintf("%d.%03d", ms/1000, ms%1000) }

// errWriter keeps the first error, so that a list of writes reads as one.
type errWriter struct {
	w   io.Writer
	err error
}

func (out *errWriter) text(s string) { out.bytes([]byte(s)) }

func (out *errWriter) bytes(b []byte) {
	if out.err == nil {
		_, out.err = out.w.Write(b)
	}
}

func (out *errWriter) wrapped(doing string) error {
	if out.err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", doing, out.err)
}
