package textfmt

import (
	"strings"
	"unicode/utf8"
)

// Reports wrap at the terminal's width, within these limits.
const (
	MaxWidth = 80
	MinWidth = 40
)

// Wrapped breaks text into indented lines of at most MaxWidth columns.
func Wrapped(text, indent string) string { return WrapTo(MaxWidth, indent, indent, text) }

// Hanging is like Wrapped, but with a hanging indent. The argument first is the prefix of the first line,
// and later lines are indented by the width of that prefix.
func Hanging(first, text string) string {
	return WrapTo(MaxWidth, first, strings.Repeat(" ", utf8.RuneCountInString(first)), text)
}

// WrapTo breaks text into lines no wider than columns, each ending in a newline. The argument first is
// the prefix of the first line, and indent is the prefix of the other lines. WrapTo never splits a word.
func WrapTo(columns int, first, indent, text string) string {
	var out strings.Builder
	line := first
	width := utf8.RuneCountInString(first)
	empty := true
	for word := range strings.FieldsSeq(text) {
		length := utf8.RuneCountInString(word)
		if !empty && width+1+length > columns {
			out.WriteString(line + "\n")
			line, width, empty = indent, utf8.RuneCountInString(indent), true
		}
		if !empty {
			line += " "
			width++
		}
		line += word
		width += length
		empty = false
	}
	out.WriteString(line + "\n")
	return out.String()
}
