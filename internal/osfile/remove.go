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

// RemoveLeftovers removes from a folder the temporary files that [WriteFile] or [Replace] left behind because the
// process was killed. The temporary file for a destination NAME is called ".NAME" followed by digits, and is removed
// only if isOwn(NAME) is true. Errors are ignored, because a leftover file does no harm.
func RemoveLeftovers(folder string, isOwn func(name string) bool) {
	files, _ := os.ReadDir(folder)
	for _, file := range files {
		name, isHidden := strings.CutPrefix(file.Name(), ".")
		if destination := strings.TrimRight(name, "0123456789"); isHidden && destination != name && file.Type().IsRegular() && isOwn(destination) {
			_ = os.Remove(filepath.Join(folder, file.Name()))
		}
	}
}
