package inputfile

import "unicode/utf8"

// IndexNonText returns the index of the first byte that shows that text is not UTF-8 text, or -1 if
// there is none. Such a byte is either invalid UTF-8 or a NUL, which suggests UTF-16.
func IndexNonText(text []byte) int {
	for at := 0; at < len(text); {
		r, size := utf8.DecodeRune(text[at:])
		if r == 0 || r == utf8.RuneError && size == 1 {
			return at
		}
		at += size
	}
	return -1
}
