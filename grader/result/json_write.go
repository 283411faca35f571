package result

import (
	"cmp"
	"fmt"
	"io"
	"iter"

	"isrgrade/internal/textfmt"
)

// WriteJSON writes a result as indented JSON with a final newline.
//
// It escapes invisible characters. It also escapes <, > and &, because results may be pasted into HTML
// pages. A byte that is not valid UTF-8 is written as text such as \xff.
func WriteJSON(w io.Writer, r Result) error {
	out := &jsonWriter{w: w}
	out.value(forJSON(r), "")
	return out.end("\n", "the result")
}

// WriteClassJSON streams a [Class], encoding each result as WriteJSON does. The roster may be nil. If
// the iterator yields an error, WriteClassJSON returns it and leaves the document unfinished.
func WriteClassJSON(w io.Writer, roster *RosterGaps, results iter.Seq2[Result, error]) error {
	out := &jsonWriter{w: w}
	out.text("{\n  \"schema\": \"" + ClassSchema + "\",\n  \"results\": [")
	separator := "\n    "
	for result, err := range results {
		if err != nil {
			return fmt.Errorf("read the results: %w", err)
		}
		out.text(separator)
		out.value(forJSON(result), "    ")
		separator = ",\n    "
		if out.err != nil {
			break
		}
	}
	out.text("\n  ]")
	if roster != nil {
		out.text(",\n  \"roster\": ")
		out.value(textfmt.MapStrings(*roster, textfmt.VisibleBytes), "  ")
	}
	return out.end("\n}\n", "the class")
}

// A document is the JSON form of a [Result]. Its own fields are sentences that are derived from the result's data.
type document struct {
	Result
	CommandLine string       `json:"command,omitempty"`
	HintTexts   []string     `json:"hints,omitempty"`
	IOError     *ioError     `json:"io_error,omitempty"`
	QuotedError *quotedError `json:"quoted_error,omitempty"`
}

// ioError repeats the hint that has FixFirst set.
type ioError struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	Hint  string `json:"hint"`
}

// quotedError repeats the hint that has a Quote.
type quotedError struct {
	Message string `json:"message"`
	Hint    string `json:"hint"`
}

func forJSON(r Result) document {
	d := document{Result: r, CommandLine: r.Command.String(), HintTexts: r.Hints.Strings()}
	if hint, found := r.Hints.ToFixFirst(); found {
		d.IOError = &ioError{ID: hint.Kind, Title: hint.Title, Hint: hint.String()}
	}
	if hint, found := r.Hints.Quoting(); found {
		d.QuotedError = &quotedError{Message: hint.Quote, Hint: hint.String()}
	}
	return textfmt.MapStrings(d, textfmt.VisibleBytes)
}

// jsonWriter keeps the first error and skips later writes.
type jsonWriter struct {
	w   io.Writer
	err error
}

func (out *jsonWriter) text(s string) {
	if out.err == nil {
		_, out.err = io.WriteString(out.w, s)
	}
}

func (out *jsonWriter) value(v any, prefix string) {
	text, err := textfmt.JSON(v, prefix)
	out.err = cmp.Or(out.err, err)
	out.text(string(text))
}

func (out *jsonWriter) end(text, document string) error {
	if out.text(text); out.err != nil {
		return fmt.Errorf("write %s: %w", document, out.err)
	}
	return nil
}
