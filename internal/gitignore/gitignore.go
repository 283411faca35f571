// Package gitignore keeps files with secrets or grades out of Git's commits. It does not run Git.
package gitignore

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
)

// Name is the name of the file that lists what Git ignores in a folder.
const Name = ".gitignore"

// IsRepository reports whether dir is the root of a Git repository.
func IsRepository(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, ".git")) // in a linked worktree .git is a file, not a folder
	return err == nil
}

// InRepository reports whether dir is the root of a Git repository, or lies below one.
func InRepository(dir string) bool {
	for dir = osfile.RealPath(dir); !IsRepository(dir); dir = filepath.Dir(dir) {
		if dir == filepath.Dir(dir) {
			return false
		}
	}
	return true
}

// Pattern returns the pattern for the file or folder with this name beside the .gitignore. A line break cannot be
// escaped, so it becomes a wildcard.
func Pattern(name string) string {
	escape := strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`, "[", `\[`, " ", `\ `, "\n", "?", "\r", "?")
	return "/" + escape.Replace(name)
}

// Add appends to the .gitignore of dir those patterns that it lacks, and reports whether there were any. It creates the
// file if necessary.
func Add(dir string, patterns ...string) (bool, error) {
	path := filepath.Join(dir, Name)
	text, err := read(path)
	if err != nil {
		return false, err
	}
	present := linesInForce(text)
	missing := slices.DeleteFunc(slices.Clone(patterns), func(pattern string) bool {
		return slices.Contains(present, pattern) || slices.Contains(present, strings.TrimPrefix(pattern, "/"))
	})
	if len(missing) == 0 {
		return false, nil
	}
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	return true, osfile.WriteFile(path, []byte(text+strings.Join(missing, "\n")+"\n"), 0o666)
}

// read returns the text of a .gitignore, or "" if there is none. It refuses a symbolic link, which Git does not follow.
func read(path string) (string, error) {
	info, err := os.Lstat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	if err == nil && !info.Mode().IsRegular() {
		return "", errors.New(path + " is not a regular file")
	}
	text, err := os.ReadFile(path)
	return string(text), err
}

// linesInForce returns the patterns after the last line that begins with "!", which may cancel any earlier one.
func linesInForce(text string) []string {
	var lines []string
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "!") {
			lines = nil
		} else if !strings.HasPrefix(line, "#") {
			lines = append(lines, strings.TrimRight(line, "\r\n"))
		}
	}
	return lines
}
