package wording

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

// Hanging is like Wrapped, but starts with the prefix first and aligns later lines with the
// text.
func Hanging(first, text string) string {
	return WrapTo(MaxWidth, first, strings.Repeat(" ", utf8.RuneCountInString(first)), text)
}

// WrapTo wraps text at columns. The first line starts with first and the others with indent,
// and each ends in a newline. It never splits a word.
func WrapTo(columns int, first, indent, text string) string {
	var out strings.Builder
	line := first
	width := utf8.RuneCountInString(first)
	empty := true
	for _, word := range strings.Fields(text) {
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
