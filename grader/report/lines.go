package report

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// WriteLines writes each problem of the program as "file:line: message", as compilers do. A failure of
// the grader itself has no source location, so its line starts with "isrgrade:" instead.
func WriteLines(w io.Writer, result result.Result) error {
	if result.Error != "" {
		return writeOutput(w, "the lines", "isrgrade: the grader failed: "+textfmt.Visible(result.Error)+"\n")
	}
	out := new(strings.Builder)
	for _, f := range problems(result) {
		message := wording.Clip(textfmt.Visible(f.message), maxAnnotationText)
		fmt.Fprintf(out, "%s:%d: %s\n", cmp.Or(textfmt.Visible(f.file), "program"), f.line, message)
	}
	return writeOutput(w, "the lines", out.String())
}
