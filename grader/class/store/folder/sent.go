package folder

import (
	"errors"
	"fmt"
	"io/fs"
)

// ReadSent decodes the log of what was sent to Moodle. It leaves log as it is if nothing was.
func (f Folder) ReadSent(log any) error {
	if err := readJSON(f.path(sentFile), log); err != nil && !errors.Is(err, fs.ErrNotExist) {
		const text = "read %s: %w; remove the file, which loses no grade, and run the command again"
		return fmt.Errorf(text, f.path(sentFile), err)
	}
	return nil
}

// WriteSent replaces that log. Unlike the other files, it needs only the lock of [Folder.LockGrades].
func (f Folder) WriteSent(log any) error { return writeJSON(f.path(sentFile), log) }
