package export

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cmd/isrgrade/internal/usage"
)

// IsRepository reports whether dir is the root of a Git repository.
func IsRepository(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, ".git")) // in a linked worktree .git is a file, not a folder
	return err == nil
}

// WriteIntoRepository adds files to a repository and returns their names. It writes nothing
// if one of them exists. README.md is left out: it only says how to copy the other files,
// and the repository has its own.
func WriteIntoRepository(dir string, files []File) ([]string, error) {
	files = slices.DeleteFunc(files, func(one File) bool { return one.Name == "README.md" })
	var names, existing []string
	for _, one := range files {
		names = append(names, one.Name)
		if _, err := os.Lstat(filepath.Join(dir, filepath.FromSlash(one.Name))); err == nil {
			existing = append(existing, one.Name)
		}
	}
	if len(existing) > 0 {
		return nil, usage.Errorf("%s has %s already; nothing was written. Remove or rename the existing files, or give a new folder", dir, strings.Join(existing, " and "))
	}
	if err := writeFiles(dir, files); err != nil {
		return nil, err
	}
	return names, nil
}
