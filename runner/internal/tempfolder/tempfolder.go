// Package tempfolder makes folders for temporary files that do not outlive their
// process for long: what a killed one left, the next one removes.
//
// Laws:
//   - A folder is removed only by who made it, or when the kernel says that nobody
//     who made it lives: its lock is free.
//   - What belongs to another user is left alone.
package tempfolder

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"isrgrade/runner/internal/removal"
)

// prefix begins the names of all folders; then come the kind, the number of the
// process and something random: isrgrade-build-4711-123456789.
const prefix = "isrgrade-"

// Folder is a folder for temporary files.
type Folder struct {
	Path string // without links
	lock *os.File
}

// Make makes a folder in parent; "" means the system's folder for temporary files.
func Make(parent, kind string) (*Folder, error) {
	path, err := os.MkdirTemp(parent, prefix+kind+"-"+strconv.Itoa(os.Getpid())+"-")
	if err != nil {
		return nil, fmt.Errorf("make a folder for temporary files: %w", err)
	}
	f := &Folder{Path: path}
	if f.Path, err = filepath.EvalSymlinks(path); err == nil {
		f.lock, err = lock(f.Path)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("lock a folder for temporary files: %w", err), removal.All(path))
	}
	return f, nil
}

// Remove removes the folder, whatever was made of it.
func (f *Folder) Remove() error {
	return errors.Join(removal.All(f.Path), unlock(f.lock))
}

// RemoveLeftovers removes the folders in parent whose process is gone. What cannot
// be removed stays: it is no reason to fail today.
func RemoveLeftovers(parent string) {
	if parent == "" {
		parent = os.TempDir()
	}
	entries, err := os.ReadDir(parent)
	if err != nil {
		return
	}
	for _, entry := range entries {
		if pid, ok := makerOf(entry.Name()); ok && entry.IsDir() {
			removeIfLeft(filepath.Join(parent, entry.Name()), pid)
		}
	}
}

// IsOurs reports whether Make names folders so.
func IsOurs(name string) bool {
	_, ok := makerOf(name)
	return ok
}

// makerOf reads the number of the process from a folder's name.
func makerOf(name string) (int, bool) {
	parts := strings.Split(strings.TrimPrefix(name, prefix), "-")
	if !strings.HasPrefix(name, prefix) || len(parts) != 3 {
		return 0, false
	}
	pid, err := strconv.Atoi(parts[1])
	return pid, err == nil && pid > 0
}
