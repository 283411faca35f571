package report

import (
	"fmt"
	"io"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// seconds formats milliseconds as seconds without rounding.
func seconds(ms int64) string { return fmt.Sprintf("%d.%03d", ms/1000, ms%1000) }

// writeOutput writes text. The argument name describes the output in error messages.
func writeOutput(w io.Writer, name, text string) error {
	if _, err := io.WriteString(w, text); err != nil {
		return fmt.Errorf("write %s: %w", name, err)
	}
	return nil
}

// writeDocument writes v as a JSON file. The argument name describes the file in error messages.
func writeDocument(w io.Writer, name string, v any) error {
	text, err := textfmt.JSON(v, "")
	if err != nil {
		return fmt.Errorf("write %s: %w", name, err)
	}
	return writeOutput(w, name, string(text)+"\n")
}

// editionText names the exercise and its edition in a format that has no heading for them. It returns "" if the result
// has no edition.
func editionText(r result.Result) string {
	if r.Edition == 0 {
		return ""
	}
	return "Graded on the " + wording.Exercise(r) + "."
}
