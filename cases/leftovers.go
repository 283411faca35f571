package cases

import (
	"io/fs"
	"path"
	"regexp"
	"sync"
)

// leftoverPattern matches the names that editors and merge tools give to a backup copy of a file: #NAME#, NAME~, NAME.~1~,
// NAME.bak and NAME.orig. One of its two groups captures NAME.
var leftoverPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^#(.+)#$|^(.+?)(?:\.~\d+~|~|\.(?i:bak|orig))$`) })

// OriginalOf returns the path of the file of which name is a backup copy, such as "a.trace" for "a.trace~". It returns "" if
// name does not look like a backup copy, or if the original does not exist.
func OriginalOf(files fs.FS, name string) string {
	match := leftoverPattern().FindStringSubmatch(path.Base(name))
	if match == nil {
		return ""
	}
	original := path.Join(path.Dir(name), match[1]+match[2])
	if first := OriginalOf(files, original); first != "" { // original is itself a backup copy, as in a.trace.bak~
		return first
	}
	// Some editors replace the extension instead of adding one, so a.bak may be a copy of a.trace or a.in.
	for _, extension := range []string{"", ".trace", inputExtension} {
		if info, err := fs.Stat(files, original+extension); err == nil && !info.IsDir() {
			return original + extension
		}
	}
	return ""
}
