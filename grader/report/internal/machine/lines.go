package machine

import (
	"cmp"
	"fmt"
	"io"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// WriteLines writes what is wrong as "file:line: message", one line each, as editors
// read it from compilers. Our own fault is the only line without a place, "isrgrade:".
func WriteLines(w io.Writer, result grader.Result) error {
	out := &errWriter{w: w}
	if result.Error != "" {
		out.text("isrgrade: the grader failed: " + wording.Visible(result.Error) + "\n")
		return out.wrapped("write the lines")
	}
	for _, one := range findings(result) {
		out.text(fmt.Sprintf("%s:%d: %s\n", cmp.Or(wording.Visible(one.file), "program"), one.line, wording.Clip(wording.Visible(one.message), maxAnnotationText)))
	}
	return out.wrapped("write the lines")
}
