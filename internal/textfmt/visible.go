package textfmt

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Visible returns s as one line in which every character can be seen. Control characters become Unicode's
// symbols for them (␀ ␉ ␊ ␍ ␛), other invisible or bidirectional characters become escapes such as \u202e,
// and invalid UTF-8 becomes \xff. It is not reversible.
func Visible(s string) string { return escape(s, IsVisible) }

// VisibleLines is like Visible, but keeps newlines.
func VisibleLines(s string) string {
	return escape(s, func(r rune) bool { return r == '\n' || IsVisible(r) })
}

// VisibleBlanks is like Visible, but also shows leading, repeated and trailing spaces as ␣.
func VisibleBlanks(s string) string {
	var text strings.Builder
	end := len(strings.TrimRight(s, " \t\r"))
	for i, b := range []byte(s) {
		if b == ' ' && (i >= end || i == 0 || s[i-1] == ' ') {
			text.WriteString("␣")
			continue
		}
		text.WriteByte(b)
	}
	return Visible(text.String())
}

// escape replaces invalid UTF-8, and the characters for which isKept reports false. It always keeps printable ASCII.
func escape(s string, isKept func(rune) bool) string {
	if isPlain(s) {
		return s
	}
	var text strings.Builder
	for i := 0; i < len(s); {
		r, size := utf8.DecodeRuneInString(s[i:])
		switch {
		case r == utf8.RuneError && size == 1:
			fmt.Fprintf(&text, `\x%02x`, s[i])
		case isKept(r):
			text.WriteRune(r)
		default:
			text.WriteString(placeholder(r))
		}
		i += size
	}
	return text.String()
}

// isPlain reports whether s contains only printable ASCII, in which case nothing needs to be replaced.
func isPlain(s string) bool {
	for i := range len(s) {
		if s[i] < ' ' || s[i] > '~' {
			return false
		}
	}
	return true
}

// IsVisible reports whether r is safe to print as it is: it is a space or has a visible glyph, and it
// does not change the direction of the text.
func IsVisible(r rune) bool {
	const brailleBlank = '\u2800'
	return unicode.IsPrint(r) && r != brailleBlank &&
		!unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector)
}

func placeholder(r rune) string {
	const controlPictures, deletePicture = '\u2400', '\u2421'
	switch {
	case r < ' ':
		return string(controlPictures + r)
	case r == 0x7f:
		return string(deletePicture)
	case r > 0xffff:
		return fmt.Sprintf(`\U%08x`, r)
	default:
		return fmt.Sprintf(`\u%04x`, r)
	}
}

// VisibleBytes replaces invalid UTF-8 with escapes such as \xff and keeps everything else.
func VisibleBytes(s string) string {
	if utf8.ValidString(s) {
		return s
	}
	return escape(s, func(rune) bool { return true })
}
