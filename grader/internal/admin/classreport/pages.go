package classreport

import (
	"fmt"
	"regexp"
	"strings"

	"isrgrade/grader/internal/admin/statefile"
)

// PageNames returns the file name of each submission's page, by id. The names are distinct even
// on a case-insensitive file system.
func PageNames(ids []string) map[string]string {
	names := map[string]string{}
	alike := map[string]int{}
	for _, id := range ids {
		names[id] = pageName(id)
		alike[strings.ToLower(names[id])]++
	}
	for id, name := range names {
		if lower := strings.ToLower(name); alike[lower] > 1 && name != lower {
			names[id] = strings.TrimSuffix(name, ".html") + "~~" + statefile.HexDigest(id)[:16] + ".html"
		}
	}
	return names
}

// maxPageName keeps names within the limits of file systems.
const maxPageName = 120

// deviceName matches the names that Windows reserves for devices, with any extension.
var deviceName = regexp.MustCompile(`^(?i:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)`)

// pageName escapes an id so that different ids get different file names. It keeps letters, digits and
// '_'. It also keeps '-' and '.', except at the start, where they would make the name look like a
// command-line option or a hidden file. Any other byte becomes '~' and two hex digits, as does the
// first byte of a Windows device name.
func pageName(id string) string {
	var name strings.Builder
	device := deviceName.MatchString(id)
	for i, b := range []byte(id) {
		if plainByte(b) && !(i == 0 && device) || (b == '.' || b == '-') && i > 0 {
			name.WriteByte(b)
			continue
		}
		fmt.Fprintf(&name, "~%02x", b)
	}
	if name.Len() > maxPageName {
		return name.String()[:maxPageName-20] + "~~" + statefile.HexDigest(id)[:16] + ".html"
	}
	return name.String() + ".html"
}

func plainByte(b byte) bool {
	return 'a' <= b && b <= 'z' || 'A' <= b && b <= 'Z' || '0' <= b && b <= '9' || b == '_'
}
