package refs

import (
	"os"
	"path/filepath"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// Miscased is a file or folder that a source names in another letter case, which works only on Windows and macOS.
type Miscased struct {
	Folder          string // the absolute path of the folder that holds it
	Written, Actual string
}

// addModule is like [Search.add] for the names of a module in the language l, but ignores letter case.
func (s *Search) addModule(l lang.Language, dir string, names ...string) {
	if l.HasHeaders() { // a header is corrected only if the build fails; see [WithPortableIncludes]
		s.add(dir, names...)
		return
	}
	for _, name := range names {
		actual, miscased := s.actualName(dir, name)
		file := filepath.Join(dir, actual)
		if miscased != nil && lang.OfSource(file).Name != "" && file != s.Paths[0] && fileinfo.IsFile(file) {
			s.Miscased = append(s.Miscased, miscased...)
			name = actual
		}
		s.add(dir, name)
	}
}

// actualName returns a path below dir as the file system spells it, and the elements that are written differently.
func (s *Search) actualName(dir, name string) (string, []Miscased) {
	var miscased []Miscased
	elements := strings.Split(filepath.ToSlash(filepath.Clean(name)), "/")
	for i, written := range elements {
		if written != ".." {
			elements[i] = s.entryLike(dir, written)
		}
		if elements[i] == "" {
			return name, nil
		}
		if elements[i] != written {
			miscased = append(miscased, Miscased{Folder: dir, Written: written, Actual: elements[i]})
		}
		dir = filepath.Join(dir, elements[i])
	}
	return strings.Join(elements, "/"), miscased
}

// entryLike returns the entry of a folder that has the given name, or else one that differs in letter case, or "".
func (s *Search) entryLike(folder, name string) string {
	if s.lookups > maxLookups || s.boundary != Anywhere && !osfile.Within(folder, s.boundary) {
		return ""
	}
	like := ""
	for _, like = range s.listing(folder)[strings.ToLower(name)] {
		if like == name {
			break
		}
	}
	return like
}

// listing returns the names in a folder, by their form in lower case.
func (s *Search) listing(folder string) map[string][]string {
	if names, known := s.listings[folder]; known {
		return names
	}
	names := map[string][]string{}
	entries, _ := os.ReadDir(folder) // a folder that cannot be read has no module
	for _, entry := range entries {
		lower := strings.ToLower(entry.Name())
		names[lower] = append(names[lower], entry.Name())
	}
	if s.listings == nil {
		s.listings = map[string]map[string][]string{}
	}
	s.listings[folder] = names
	return names
}
