package cases

import (
	"io/fs"
	"path"
	"regexp"
	"sync"
)

// leftoverPattern matches the names that editors and merge tools give to their copy of a file.
var leftoverPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^#(.+)#$|^(.+?)(?:\.~\d+~|~|\.(?i:bak|orig))$`) })

// OriginalOf returns the file that name is an editor's copy of, if that file is there, or else "".
func OriginalOf(files fs.FS, name string) string {
	match := leftoverPattern().FindStringSubmatch(path.Base(name))
	if match == nil {
		return ""
	}
	original := path.Join(path.Dir(name), match[1]+match[2])
	if first := OriginalOf(files, original); first != "" { // a copy of a copy
		return first
	}
	for _, extension := range []string{"", ".trace", inputExtension} { // some editors replace the extension
		if info, err := fs.Stat(files, original+extension); err == nil && !info.IsDir() {
			return original + extension
		}
	}
	return ""
}
