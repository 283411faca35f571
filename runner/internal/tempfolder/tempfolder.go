// Package tempfolder creates temporary folders, and removes those that killed processes left behind. A
// process holds a lock on each folder that it uses, so a folder that is still locked is not removed. The
// folders of other users are never removed.
//
// Untrusted programs write to these folders. [RemoveAll] therefore handles missing permissions, and nesting beyond
// the limits on path length and descriptors. It follows no link and enters no mount. On Linux, the package
// also measures a folder's disk usage, and detects whether a program changed the folder.
package tempfolder

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"isrgrade/internal/osfile"
)

// prefix starts every folder name, followed by the kind, the pid and a random number:
// isrgrade-build-4711-123456789.
const prefix = "isrgrade-"

// Folder is a folder for temporary files.
type Folder struct {
	Path string // the path with symbolic links resolved
	lock *os.File
}

// Make creates a temporary folder in parent, or in os.TempDir if parent is empty. The kind, such as
// "build", becomes part of the folder's name.
func Make(parent, kind string) (*Folder, error) {
	path, err := os.MkdirTemp(parent, prefix+kind+"-"+strconv.Itoa(os.Getpid())+"-")
	if err != nil {
		return nil, fmt.Errorf("make a folder for temporary files: %w", err)
	}
	f := &Folder{Path: path}
	if f.Path, err = filepath.EvalSymlinks(path); err == nil {
		f.Path = filepath.Join(osfile.ForAnyCodePage(filepath.Dir(f.Path)), filepath.Base(f.Path))
		f.lock, err = lock(f.Path)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("lock a folder for temporary files: %w", err), RemoveAll(path))
	}
	return f, nil
}

// Remove removes the folder and all its content.
func (f *Folder) Remove() error {
	return errors.Join(RemoveAll(f.Path), unlock(f.lock))
}

// RemoveLeftovers removes the folders in parent whose process has exited. It ignores errors.
func RemoveLeftovers(parent string) {
	if parent == "" {
		parent = os.TempDir()
	}
	entries, err := os.ReadDir(parent)
	if err != nil {
		return
	}
	for _, entry := range entries {
		if pid, ok := creatorPID(entry.Name()); ok && entry.IsDir() {
			removeIfAbandoned(filepath.Join(parent, entry.Name()), pid)
		}
	}
}

// IsOurs reports whether name has the form of the folder names that [Make] creates.
func IsOurs(name string) bool {
	_, ok := creatorPID(name)
	return ok
}

// creatorPID returns the pid of the process that created a folder, given the folder's name. It reports false if the
// name does not have the form that [Make] uses.
func creatorPID(name string) (int, bool) {
	parts := strings.Split(strings.TrimPrefix(name, prefix), "-")
	if !strings.HasPrefix(name, prefix) || len(parts) != 3 {
		return 0, false
	}
	pid, err := strconv.Atoi(parts[1])
	return pid, err == nil && pid > 0
}
