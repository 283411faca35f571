package class

import (
	"bytes"
	"fmt"

	"isrgrade/internal/inputfile"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// rosterText decodes UTF-8, or UTF-16 with a byte order mark. It returns a *RosterError for any other
// encoding, because those cannot be told apart and a wrong guess would silently corrupt names.
func rosterText(file string, text []byte) ([]byte, error) {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), text)
	if err != nil {
		return nil, fmt.Errorf("decode %s: %w", file, err)
	}
	if at := inputfile.IndexNonText(text); at >= 0 {
		line := 1 + bytes.Count(text[:at], []byte("\n"))
		return nil, &RosterError{file, line, fmt.Sprintf("the byte %#02x is not valid UTF-8", text[at]), `save the file as "CSV UTF-8"`}
	}
	return text, nil
}
