package osfile

import (
	"errors"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"unicode"

	"github.com/rogpeppe/go-internal/robustio"
	"golang.org/x/sys/windows"
)

// WriteFile replaces a file. It writes the data to a temporary file and then renames that file.
func WriteFile(name string, data []byte, perm os.FileMode) error {
	return Replace(name, perm, func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

// Replace replaces a file with the output of the write function. If that function fails, the file is
// left unchanged. The new file inherits the permissions of its folder.
func Replace(name string, _ os.FileMode, write func(io.Writer) error) error {
	temp, err := os.CreateTemp(filepath.Dir(name), "."+filepath.Base(name))
	if err != nil {
		return err
	}
	if err = write(temp); err == nil {
		err = temp.Sync()
	}
	// Close the file first, because Windows cannot rename an open file.
	if err = errors.Join(err, temp.Close()); err == nil {
		err = robustio.Rename(temp.Name(), name) // robustio retries, since a virus scanner may have either file open
	}
	if err != nil {
		_ = os.Remove(temp.Name())
	}
	return err
}

// OpenNoFollow opens a file for reading. It fails with ELOOP on a symbolic link.
func OpenNoFollow(name string) (*os.File, error) {
	if info, err := os.Lstat(name); err == nil && info.Mode()&fs.ModeSymlink != 0 {
		return nil, &fs.PathError{Op: "open", Path: name, Err: syscall.ELOOP}
	}
	return os.Open(name)
}

// TryLock takes an advisory lock without waiting. Closing the file releases it.
func TryLock(file *os.File, mode LockMode) error {
	flags := uint32(windows.LOCKFILE_FAIL_IMMEDIATELY)
	if mode == Exclusive {
		flags |= windows.LOCKFILE_EXCLUSIVE_LOCK
	}
	// Windows does not let other processes read a locked range. To keep the lock advisory, lock one
	// byte far past the end of the file.
	err := windows.LockFileEx(windows.Handle(file.Fd()), flags, 0, 1 /* length */, 0, &windows.Overlapped{OffsetHigh: math.MaxInt32})
	if errors.Is(err, windows.ERROR_LOCK_VIOLATION) {
		return ErrLocked
	}
	return err
}

// TryLockFolder takes an exclusive advisory lock on a folder without waiting. Closing the result releases it. Windows
// locks no folders, so the lock is a file that only one process can open, and that vanishes when it ends.
func TryLockFolder(path string) (io.Closer, error) {
	name, err := windows.UTF16PtrFromString(filepath.Join(path, ".isrgrade-lock"))
	if err != nil {
		return nil, err
	}
	const shareNothing = 0
	handle, err := windows.CreateFile(name, windows.GENERIC_WRITE, shareNothing, nil, windows.OPEN_ALWAYS,
		windows.FILE_FLAG_DELETE_ON_CLOSE, 0)
	if errors.Is(err, windows.ERROR_SHARING_VIOLATION) {
		return nil, ErrLocked
	}
	if err != nil {
		return nil, err
	}
	return os.NewFile(uintptr(handle), path), nil
}

// SyncFolder does nothing: Windows cannot flush a folder that is open for reading.
func SyncFolder(string) error { return nil }

// ForAnyCodePage returns a path for folder that can be written in any Windows code page. Java and gcc read their
// arguments in the system's code page, which may lack some letters of the path. So if the path has non-ASCII letters,
// ForAnyCodePage returns its short (8.3) form, provided that the volume keeps such names.
func ForAnyCodePage(folder string) string {
	if !strings.ContainsFunc(folder, func(r rune) bool { return r > unicode.MaxASCII }) {
		return folder
	}
	short := make([]uint16, windows.MAX_PATH)
	size, err := windows.GetShortPathName(windows.StringToUTF16Ptr(folder), &short[0], uint32(len(short)))
	if err != nil || int(size) > len(short) {
		return folder
	}
	return windows.UTF16ToString(short)
}
