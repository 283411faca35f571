package archive

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/simplifiedchinese"
)

// decodeName converts a name to UTF-8. Windows writes names in the machine's code page
// and does not record which. A wrong guess garbles the name but keeps its extension.
func decodeName(name string) string {
	if utf8.ValidString(name) {
		return name
	}
	if isGB2312(name) {
		if decoded, err := simplifiedchinese.GBK.NewDecoder().String(name); err == nil && !strings.ContainsRune(decoded, utf8.RuneError) {
			return decoded
		}
	}
	decoded, _ := charmap.CodePage437.NewDecoder().String(name) // every byte is valid
	return decoded
}

// isGB2312 reports whether all non-ASCII bytes of name form pairs in the range of GB2312, the commonly
// used subset of the Chinese encoding GBK. The rest of GBK is not accepted, because its byte pairs also
// occur in accented words in the Western code page 437.
func isGB2312(name string) bool {
	for i := 0; i < len(name); i++ {
		if name[i] < utf8.RuneSelf {
			continue
		}
		if i++; i == len(name) || name[i-1] < 0xa1 || name[i] < 0xa1 {
			return false
		}
	}
	return true
}
