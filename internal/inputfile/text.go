package inputfile

import (
	"bytes"
	"fmt"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// DecodingReader returns a reader of the text in r. If the text begins with a byte order mark, the reader removes the
// mark and converts the text to UTF-8. Windows PowerShell writes UTF-16 with such a mark when output is redirected.
func DecodingReader(r io.Reader) io.Reader {
	return transform.NewReader(r, unicode.BOMOverride(transform.Nop))
}

// Decode is like [DecodingReader], but for text in memory.
func Decode(text []byte) []byte {
	decoded, _, _ := transform.Bytes(unicode.BOMOverride(transform.Nop), text) // The decoders replace what is invalid.
	return decoded
}

// Text is like [Decode], but refuses what is then not UTF-8, because a guess of the encoding would silently corrupt
// names. It also refuses a NUL, which suggests UTF-16 without a byte order mark.
func Text(content []byte) ([]byte, *Error) {
	text := Decode(content)
	for at := 0; at < len(text); {
		r, size := utf8.DecodeRune(text[at:])
		if r == 0 || r == utf8.RuneError && size == 1 {
			line := 1 + bytes.Count(text[:at], []byte("\n"))
			what := fmt.Sprintf("this is not UTF-8 text (it has the byte %#02x)", text[at])
			return nil, ErrorAt(line, what, "save the file as UTF-8")
		}
		at += size
	}
	return text, nil
}
