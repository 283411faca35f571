package interchange

import (
	"cmp"
	"fmt"
	"io"
	"iter"
	"unicode/utf16"
	"unicode/utf8"

	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// WriteJSON writes a result as indented JSON with a final newline.
//
// It escapes invisible characters. It also escapes <, > and &, because results may be pasted into HTML
// pages. A byte that is not valid UTF-8 is written as text such as \xff.
func WriteJSON(w io.Writer, result result.Result) error {
	return writeDocument(w, "the result", forJSON(result))
}

// WriteClassJSON streams a result.Class, encoding each result as WriteJSON does. The roster may be nil. If
// the iterator yields an error, WriteClassJSON returns it and leaves the document unfinished.
func WriteClassJSON(w io.Writer, roster *result.RosterGaps, results iter.Seq2[result.Result, error]) error {
	out := &errWriter{w: w}
	out.text("{\n  \"schema\": \"" + result.ClassSchema + "\",\n  \"results\": [")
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
		out.json(textfmt.MapStrings(*roster, textfmt.VisibleBytes), "  ")
	}
	out.text("\n}\n")
	return out.wrapError("write the class")
}

func forJSON(result result.Result) result.Result {
	result.Dialect = cmp.Or(result.Dialect, reference.Handout) // results of older releases have no dialect
	return textfmt.MapStrings(result, textfmt.VisibleBytes)
}

// escapeInvisible replaces invisible characters in encoded JSON with \u escapes. It leaves newlines alone:
// they are the only invisible characters that occur outside JSON strings, where an escape would be
// invalid.
func escapeInvisible(text []byte) []byte {
	escaped := make([]byte, 0, len(text))
	for _, r := range string(text) {
		switch {
		// A fast path for printable ASCII, which makes up nearly all of the megabytes of JSON for a class.
		case r == '\n' || ' ' <= r && r <= '~':
			escaped = append(escaped, byte(r))
		case textfmt.IsVisible(r):
			escaped = utf8.AppendRune(escaped, r)
		case r > 0xffff:
			high, low := utf16.EncodeRune(r)
			escaped = fmt.Appendf(escaped, `\u%04x\u%04x`, high, low)
		default:
			escaped = fmt.Appendf(escaped, `\u%04x`, r)
		}
	}
	return escaped
}
