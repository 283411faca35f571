package machine

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"iter"
	"unicode/utf16"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
	"isrgrade/reference"
)

// WriteJSON writes a result as indented JSON with a final newline.
//
// It escapes <, > and &, because people paste results into pages, and also invisible
// characters. Bytes that are not UTF-8 become the text \xff.
func WriteJSON(w io.Writer, result grader.Result) error {
	return writeDocument(w, "the result", forJSON(result))
}

// WriteClassJSON streams a grader.Class, encoding each result as WriteJSON does. roster may
// be nil. An error from results leaves the document unfinished.
func WriteClassJSON(w io.Writer, roster *grader.RosterGaps, results iter.Seq2[grader.Result, error]) error {
	out := &errWriter{w: w}
	out.text("{\n  \"schema\": \"" + grader.ClassSchema + "\",\n  \"results\": [")
	separator := "\n    "
	for result, err := range results {
		if err != nil {
			return fmt.Errorf("read the results: %w", err)
		}
		out.text(separator)
		out.json(forJSON(result), "    ")
		separator = ",\n    "
		if out.err != nil {
			break
		}
	}
	out.text("\n  ]")
	if roster != nil {
		out.text(",\n  \"roster\": ")
		out.json(wording.MapStrings(*roster, wording.VisibleBytes), "  ")
	}
	out.text("\n}\n")
	return out.wrapped("write the class")
}

func forJSON(result grader.Result) grader.Result {
	result.Dialect = cmp.Or(result.Dialect, reference.Handout) // older releases stored none
	return wording.MapStrings(result, wording.VisibleBytes)
}

// escapeHidden replaces invisible characters in JSON with \u escapes. It keeps newlines, the
// only such characters that occur outside strings.
func escapeHidden(text []byte) []byte {
	escaped := make([]byte, 0, len(text))
	for _, r := range bytes.Runes(text) {
		switch {
		case r == '\n' || wording.IsVisible(r):
			escaped = append(escaped, string(r)...)
		case r > 0xffff:
			high, low := utf16.EncodeRune(r)
			escaped = fmt.Appendf(escaped, `\u%04x\u%04x`, high, low)
		default:
			escaped = fmt.Appendf(escaped, `\u%04x`, r)
		}
	}
	return escaped
}
