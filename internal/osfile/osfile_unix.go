//go:build unix

package osfile

import (
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/google/renameio/v2"
	"golang.org/x/sys/unix"
)

// WriteFile replaces a file atomically. An existing file keeps its permissions.
func WriteFile(name string, data []byte, perm os.FileMode) error {
	return renameio.WriteFile(name, data, perm, tempFileBeside(name))
}

// Replace atomically replaces a file with the output of the write function. If that function fails, the
// file is left unchanged.
func Replace(name string, perm os.FileMode, write func(io.Writer) error) error {
	pending, err := renameio.NewPendingFile(name, renameio.WithPermissions(perm), tempFileBeside(name))
	if err != nil {
		return err
	}
	defer func() { _ = pending.Cleanup() }() // does nothing once the file is in place
	if err := write(pending); err != nil {
		return err
	}
	return pending.CloseAtomicallyReplace()
}

// tempFileBeside returns the option that makes renameio create its temporary file in the same folder as the destination file
// name. The system's temporary folder is unsuitable for two reasons: a killed process would leave the file there for
// others to read, and the file would not inherit the group of a destination folder with the setgid bit.
func tempFileBeside(name string) renameio.Option { return renameio.WithTempDir(filepath.Dir(name)) }

// OpenNoFollow opens a file for reading. It fails with ELOOP on a symbolic link, and
// does not wait for the writer of a pipe.
func OpenNoFollow(name string) (*os.File, error) {
	return os.OpenFile(name, os.O_RDONLY|unix.O_NONBLOCK|unix.O_NOFOLLOW, 0)
}

// TryLock takes an advisory lock without waiting. Closing the file releases it.
func TryLock(file *os.File, mode LockMode) error {
	how := unix.LOCK_SH
	if mode == Exclusive {
		how = unix.LOCK_EX
	}
	err := unix.Flock(int(file.Fd()), how|unix.LOCK_NB)
	if errors.Is(err, unix.EWOULDBLOCK) {
		return ErrLocked
	}
	return err
}

// TryLockFolder takes an exclusive advisory lock on a folder without waiting. Closing the result releases it.
func TryLockFolder(path string) (io.Closer, error) {
	folder, err := os.OpenFile(path, os.O_RDONLY|unix.O_DIRECTORY, 0)
	if err != nil {
		return nil, err
	}
	if err := TryLock(folder, Exclusive); err != nil {
		return nil, errors.Join(err, folder.Close())
	}
	return folder, nil
}

// SyncFolder flushes a folder to disk, so that the names of new files in it survive a crash.
func SyncFolder(path string) error {
	folder, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(folder.Sync(), folder.Close())
}

// ForAnyCodePage returns folder unchanged. Only Windows needs another form of paths with non-ASCII letters.
func ForAnyCodePage(folder string) string { return folder }
