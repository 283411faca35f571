package pages

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
)

// pageNames returns the file name of each submission's page, by id. The names are distinct even
// on a case-insensitive file system.
func pageNames(rows []students.Student) map[string]string {
	names := map[string]string{}
	uses := map[string]int{} // by name in lower case
	for _, r := range rows {
		names[r.ID] = pageName(r.ID)
		uses[strings.ToLower(names[r.ID])]++
	}
	for id, name := range names {
		if lower := strings.ToLower(name); uses[lower] > 1 && name != lower {
			names[id] = strings.TrimSuffix(name, ".html") + uniqueSuffix(id)
		}
	}
	return names
}

// uniqueSuffix returns an ending for a page's name that no other id has.
func uniqueSuffix(id string) string { return "~~" + journal.HexDigest(id)[:16] + ".html" }

// An escaped id longer than maxPageName is cut to shortPageName bytes, to stay within the limits of file
// systems.
const (
	maxPageName   = 120
	shortPageName = 100
)

// deviceName matches the names that Windows reserves for devices, with any extension.
var deviceName = regexp.MustCompile(`^(?i:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)`)

// Revealing returns the pages that show hidden cases although those of the class do not, relative to the output folder.
func Revealing(run manifest.Manifest) (paths []string) {
	names := pageNames(run.Submissions)
	for _, id := range slices.Sorted(maps.Keys(run.PageShow)) {
		if run.PageShow[id].RevealsInput() && !run.Show.RevealsInput() && names[id] != "" {
			paths = append(paths, filepath.Join(folder.PageFolder, names[id]))
		}
	}
	return paths
}

// pageName escapes an id so that different ids get different file names. It keeps letters, digits and
// '_'. It also keeps '-' and '.', except at the start, where they would make the name look like a
// command-line option or a hidden file. Any other byte becomes '~' and two hex digits, as does the
// first byte of a Windows device name.
func pageName(id string) string {
	var name strings.Builder
	device := deviceName.MatchString(id)
	for i, b := range []byte(id) {
		if isWordByte(b) && !(i == 0 && device) || (b == '.' || b == '-') && i > 0 {
			name.WriteByte(b)
			continue
		}
		fmt.Fprintf(&name, "~%02x", b)
	}
	if name.Len() > maxPageName {
		return name.String()[:shortPageName] + uniqueSuffix(id)
	}
	return name.String() + ".html"
}

func isWordByte(b byte) bool {
	return 'a' <= b && b <= 'z' || 'A' <= b && b <= 'Z' || '0' <= b && b <= '9' || b == '_'
}
