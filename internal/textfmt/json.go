package textfmt

import (
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"unicode/utf16"
	"unicode/utf8"
)

// JSON returns v as indented JSON without invisible characters, with prefix before every line but the first.
func JSON(v any, prefix string) ([]byte, error) {
	return CompactJSON(v, jsontext.WithIndentPrefix(prefix), jsontext.WithIndent("  "))
}

// CompactJSON is like [JSON], but has no white space unless the options ask for it.
func CompactJSON(v any, options ...json.Options) ([]byte, error) {
	text, err := json.Marshal(v, jsonv1.DefaultOptionsV1(), json.JoinOptions(options...))
	return escapeInvisible(text), err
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
		case IsVisible(r):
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
