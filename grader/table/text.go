package table

import "unicode/utf8"

// FirstNoText returns the index of the first byte that is invalid UTF-8 or NUL (a sign of
// UTF-16), or -1.
func FirstNoText(text []byte) int {
	for at := 0; at < len(text); {
		letter, size := utf8.DecodeRune(text[at:])
		if letter == 0 || letter == utf8.RuneError && size == 1 {
			return at
		}
		at += size
	}
	return -1
}
