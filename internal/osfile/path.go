package osfile

import (
	"cmp"
	"os"
	"path/filepath"
)

// RealPath returns the absolute form of path, with symbolic links resolved. The path need not exist: links are resolved
// in its longest existing prefix, and the rest is appended unchanged.
func RealPath(path string) string {
	full, err := filepath.Abs(path)
	if err != nil {
		return path
	}
	if resolved, err := filepath.EvalSymlinks(full); err == nil {
		return resolved
	}
	if full == filepath.Dir(full) {
		return full
	}
	return filepath.Join(RealPath(filepath.Dir(full)), filepath.Base(full))
}

// RealParentPath is like RealPath, but does not resolve the last element.
func RealParentPath(path string) string {
	full, err := filepath.Abs(path)
	if err != nil {
		return path
	}
	return filepath.Join(RealPath(filepath.Dir(full)), filepath.Base(full))
}

// AbsPath is like [filepath.Abs], but returns file unchanged if the absolute path cannot be determined.
func AbsPath(file string) string {
	full, _ := filepath.Abs(file)
	return cmp.Or(full, file)
}

// ModeIn returns the mode with which to create a file or folder in dir. This is normally perm. If dir is writable by
// its group, the group also gets the permissions that perm gives to the owner. The umask still applies.
func ModeIn(dir string, perm os.FileMode) os.FileMode {
	if isWritableByGroup(dir) {
		return perm | perm&0o700>>3
	}
	return perm
}

func isWritableByGroup(dir string) bool {
	info, err := os.Stat(dir)
	return err == nil && info.Mode()&0o020 != 0
}

// SameFile reports whether two paths name the same existing file.
func SameFile(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(infoA, infoB)
}
