package yamlfile

import (
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"
)

// Marshal returns v as YAML that is safe to print on a terminal, and that reads back to the same values.
func Marshal(v any) ([]byte, error) {
	return yaml.MarshalWithOptions(v, yaml.CustomMarshaler(func(text string) ([]byte, error) {
		// The library does not escape control characters, and omits some quotes that it needs to read the
		// text back. So use its form only if the text is printable and survives a round trip.
		plain, err := yaml.Marshal(text)
		var read map[string]string
		if err == nil && printable(text) == text && yaml.Unmarshal(append([]byte("key: "), plain...), &read) == nil && read["key"] == text {
			return plain, nil
		}
		return []byte(strconv.Quote(text)), nil // every escape sequence that Go writes is also valid in YAML's double quotes
	}))
}

// printable returns text unchanged, or quoted with escapes if it has a character that is not printable.
func printable(text string) string {
	if strings.ContainsFunc(text, func(r rune) bool { return !strconv.IsPrint(r) || r == '\uFFFD' }) {
		return strconv.Quote(text)
	}
	return text
}
