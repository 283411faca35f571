package result

import (
	"encoding/json/v2"
	"fmt"
	"io"
)

// A Document is the JSON form of a [Result]. Its own fields are sentences that are derived from the result's data.
type Document struct {
	Result
	CommandLine string       `json:"command,omitempty"` // set by the report of check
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

// NewDocument returns the JSON form of a result.
func NewDocument(r Result) Document {
	d := Document{Result: r, HintTexts: r.Hints.Strings()}
	if hint, found := r.Hints.ToFixFirst(); found {
		d.IOError = &ioError{ID: hint.Kind, Title: hint.Title, Hint: hint.String()}
	}
	if hint, found := r.Hints.Quoting(); found {
		d.QuotedError = &quotedError{Message: hint.Quote, Hint: hint.String()}
	}
	return d
}

// SchemaError reports a document with an unexpected schema.
type SchemaError struct{ Found, Want string }

func (e *SchemaError) Error() string {
	return fmt.Sprintf("the schema is %q; want %q", e.Found, e.Want)
}

// ReadJSON reads a [Document]. It skips unknown keys, since a schema may gain keys.
func ReadJSON(r io.Reader) (Result, error) {
	var d Document
	if err := json.UnmarshalRead(r, &d); err != nil {
		return Result{}, fmt.Errorf("read a result: %w", err)
	}
	return d.Upgrade()
}
