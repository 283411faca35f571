package cmdflag

import (
	"os"
	"path/filepath"
	"strings"
)

// ExpandWildcards replaces each argument such as *.java by the files that it matches, which the shells of Windows do not do.
func ExpandWildcards(args []string) (expanded []string) {
	for _, arg := range args {
		matches, _ := filepath.Glob(arg) // a malformed pattern is an ordinary name
		if _, err := os.Stat(arg); err == nil || matches == nil {
			matches = []string{arg}
		}
		expanded = append(expanded, matches...)
	}
	return expanded
}

// WholeFolder returns the folder of the first path, and reports whether the paths are what a shell makes of FOLDER/*.
func WholeFolder(paths []string) (folder string, isWhole bool) {
	if len(paths) < 2 {
		return "", false
	}
	folder = filepath.Dir(filepath.Clean(paths[0]))
	given := map[string]bool{}
	for _, path := range paths {
		given[filepath.Clean(path)] = true
	}
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		path := filepath.Join(folder, entry.Name())
		if !given[path] && !strings.HasPrefix(entry.Name(), ".") {
			return folder, false
		}
		delete(given, path)
	}
	return folder, len(given) == 0
}
