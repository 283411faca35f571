package osfile

import (
	"errors"
	"io/fs"
	"os"
)

// RemoveIfExists is like [os.Remove], but a missing file is no error.
func RemoveIfExists(path string) error {
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
