package autograde

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"isrgrade/internal/osfile"
)

// ResultFile is the file that a platform reads the result from. It can still be written after
// Job.Grade has dropped privileges.
type ResultFile struct {
	Name string
	file *os.File // set by keepOpen
}

// keepOpen recreates the file, readable only by the current user. It keeps the file open, so that Write
// still works after the process has become another user.
func (f *ResultFile) keepOpen() (err error) {
	if err := os.Remove(f.Name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("replace the results: %w", err)
	}
	if f.file, err = os.OpenFile(f.Name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600); err != nil {
		return fmt.Errorf("create the results: %w", err)
	}
	return nil
}

// Write writes data as the whole content of the file. It must be called only once.
func (f *ResultFile) Write(data []byte) error {
	if f.file == nil {
		return osfile.WriteFile(f.Name, data, 0o644)
	}
	_, err := f.file.Write(data)
	return errors.Join(err, f.file.Close())
}
