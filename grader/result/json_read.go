package result

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// SchemaError reports a document with an unexpected schema.
type SchemaError struct{ Found, Want string }

func (e *SchemaError) Error() string {
	return fmt.Sprintf("the schema is %q; want %q", e.Found, e.Want)
}

// ReadJSON reads the output of WriteJSON. It skips unknown keys, since a schema may gain
// keys, and returns a *SchemaError for another schema.
func ReadJSON(r io.Reader) (Result, error) {
	decoder := json.NewDecoder(r)
	res, err := decodeResult(decoder)
	if err == nil {
		err = expectEnd(decoder)
	}
	if err != nil {
		return Result{}, fmt.Errorf("read a result: %w", err)
	}
	return res, nil
}

// ReadClass reads the output of WriteClassJSON. The roster is nil if the class has none. A truncated document is an
// error.
func ReadClass(r io.Reader) (results []Result, roster *RosterGaps, err error) {
	decoder := json.NewDecoder(r)
	err = readClassHead(decoder)
	for err == nil && decoder.More() {
		var res Result
		res, err = decodeResult(decoder)
		results = append(results, res)
	}
	if err == nil {
		err = readClassEnd(decoder, &roster)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("read a class: %w", err)
	}
	return results, roster, nil
}

func decodeResult(decoder *json.Decoder) (Result, error) {
	var d document
	if err := decoder.Decode(&d); err != nil {
		return Result{}, unexpectedEOF(err)
	}
	if d.Schema != Schema {
		return Result{}, &SchemaError{Found: d.Schema, Want: Schema}
	}
	return d.upgrade(), nil
}

// readClassHead reads the start of a class's JSON document, up to its first result. The schema must come
// first, because it determines how to read the rest.
func readClassHead(decoder *json.Decoder) error {
	for _, want := range []json.Token{json.Delim('{'), "schema"} {
		if err := expectToken(decoder, want); err != nil {
			return err
		}
	}
	var schema string
	if err := decoder.Decode(&schema); err != nil {
		return unexpectedEOF(err)
	}
	if schema != ClassSchema {
		return &SchemaError{Found: schema, Want: ClassSchema}
	}
	if err := expectToken(decoder, "results"); err != nil {
		return err
	}
	return expectToken(decoder, json.Delim('['))
}

// readClassEnd reads the rest of a class's JSON document after its last result. It ignores any further keys but
// "roster", and checks that the document is complete.
func readClassEnd(decoder *json.Decoder, roster **RosterGaps) error {
	if err := expectToken(decoder, json.Delim(']')); err != nil {
		return err
	}
	for decoder.More() {
		key, err := decoder.Token()
		if err != nil {
			return unexpectedEOF(err)
		}
		var value any = new(json.RawMessage)
		if key == "roster" {
			value = roster
		}
		if err := decoder.Decode(value); err != nil {
			return unexpectedEOF(err)
		}
	}
	if err := expectToken(decoder, json.Delim('}')); err != nil {
		return err
	}
	return expectEnd(decoder)
}

func expectToken(decoder *json.Decoder, want json.Token) error {
	token, err := decoder.Token()
	if err != nil {
		return unexpectedEOF(err)
	}
	if token != want {
		return fmt.Errorf("at byte %d: found %v; want %v", decoder.InputOffset(), token, want)
	}
	return nil
}

func expectEnd(decoder *json.Decoder) error {
	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return fmt.Errorf("at byte %d: unexpected data after the end of the document", decoder.InputOffset())
	}
	return nil
}

// unexpectedEOF converts io.EOF to io.ErrUnexpectedEOF, because the end of the input inside a document means that the
// document is truncated. It returns other errors unchanged.
func unexpectedEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}
