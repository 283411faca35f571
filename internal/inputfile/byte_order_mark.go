package inputfile

import (
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// This file decodes the files that Windows PowerShell writes when output is redirected with ">".
// They are in UTF-16 with a byte order mark.

// DecodingReader returns a reader of the text in r. If the text begins with a byte order mark, the reader
// removes the mark and converts the text to UTF-8.
func DecodingReader(r io.Reader) io.Reader {
	return transform.NewReader(r, unicode.BOMOverride(transform.Nop))
}

// Decode is like [DecodingReader], but for text in memory.
func Decode(text []byte) []byte {
	decoded, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), text)
	if err != nil {
		return text
	}
	return decoded
}
