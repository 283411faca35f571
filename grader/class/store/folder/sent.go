package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"isrgrade/internal/osfile"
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

// KeepBeforeSend stores what Moodle had of a user before a write, and returns the name for [Folder.BeforeSend]. The
// keys of files are paths with slashes.
func (f Folder) KeepBeforeSend(user int64, files map[string][]byte) (string, error) {
	name := fmt.Sprintf("u%d-%s", user, time.Now().Format("2006-01-02-150405.000"))
	for path, content := range files {
		local, err := filepath.Localize(path)
		local = filepath.Join(f.BeforeSend(name), local)
		if err == nil {
			err = os.MkdirAll(filepath.Dir(local), osfile.PrivateFolderMode(f.path()))
		}
		if err == nil {
			err = writeFile(local, content)
		}
		if err != nil {
			return "", fmt.Errorf("keep %q: %w", path, err)
		}
	}
	return name, nil
}

// BeforeSend returns the path of what [Folder.KeepBeforeSend] has stored.
func (f Folder) BeforeSend(name string) string { return f.path("before-send", name) }

// oldPagesFile has the digests of the pages that a release up to 3.0.0 has left in the folder.
const oldPagesFile = "old-pages.json"

type oldPages struct {
	Digests []string `json:"digests"`
}

// OldPages returns those digests. The error is fs.ErrNotExist if none were stored.
func (f Folder) OldPages() ([]string, error) {
	var stored oldPages
	err := readJSON(f.path(oldPagesFile), &stored)
	return stored.Digests, err
}

// WriteOldPages stores those digests.
func (f Folder) WriteOldPages(digests []string) error {
	return writeJSON(f.path(oldPagesFile), oldPages{digests})
}
