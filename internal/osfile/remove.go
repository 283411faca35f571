package osfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// RemoveIfExists is like [os.Remove], but a missing file is no error.
func RemoveIfExists(path string) error {
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// RemoveLeftovers removes from a folder the temporary files that a killed [WriteFile] or [Replace] has left, if isOwn
// returns true for the name of their destination. Such a file is named with a dot, that name, and a number. A file that
// cannot be removed does no harm, so there is no error.
func RemoveLeftovers(folder string, isOwn func(name string) bool) {
	files, _ := os.ReadDir(folder)
	for _, file := range files {
		name, isHidden := strings.CutPrefix(file.Name(), ".")
		if destination := strings.TrimRight(name, "0123456789"); isHidden && destination != name && file.Type().IsRegular() && isOwn(destination) {
			_ = os.Remove(filepath.Join(folder, file.Name()))
		}
	}
}
