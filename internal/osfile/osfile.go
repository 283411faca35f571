// Package osfile has the file operations that differ between Unix and Windows:
// atomic writes, advisory locks, and opening a file without following a link. It also
// recognizes the folders that tools generate beside a program; see [Tree].
package osfile

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// ErrLocked is returned by TryLock when a conflicting lock is held.
var ErrLocked = errors.New("the file is locked")

// LockMode is the kind of a lock.
type LockMode int

// The lock modes. Many processes can hold a Shared lock on a file at once, whereas an Exclusive lock excludes all other
// locks.
const (
	Shared LockMode = iota
	Exclusive
)

// Within reports whether path is folder or lies below it. It does not follow links.
func Within(path, folder string) bool {
	relative, err := filepath.Rel(folder, path)
	return err == nil && relative != ".." && !strings.HasPrefix(relative, ".."+string(filepath.Separator))
}

// IsFile reports whether path exists and is not a folder. A pipe therefore counts as a file.
func IsFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir()
}

// Age returns the time since a regular file was last written. It returns 0 for anything else, such as a pipe.
func Age(path string) time.Duration {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return 0
	}
	return time.Since(info.ModTime())
}

// Exists reports whether there is a file or folder at path. A broken symbolic link does not count.
func Exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// ReadStart returns at most limit bytes from the start of a file. The function open, such as [OpenNoFollow], decides
// which links may lead to it.
func ReadStart(open func(string) (*os.File, error), name string, limit int) ([]byte, error) {
	file, err := open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, int64(limit)))
}
