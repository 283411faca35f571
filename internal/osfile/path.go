package osfile

import (
	"cmp"
	"os"
	"path/filepath"
)

// RealPath returns the absolute path, with links resolved in the part that exists.
func RealPath(path string) string {
	full, err := filepath.Abs(path)
	if err != nil {
		return path
	}
	missing := ""
	for {
		if resolved, err := filepath.EvalSymlinks(full); err == nil {
			return filepath.Join(resolved, missing)
		}
		if full == filepath.Dir(full) {
			return filepath.Join(full, missing)
		}
		full, missing = filepath.Dir(full), filepath.Join(filepath.Base(full), missing)
	}
}

// RealParentPath is like RealPath, but does not resolve the last element.
func RealParentPath(path string) string {
	full, err := filepath.Abs(path)
	if err != nil {
		return path
	}
	return filepath.Join(RealPath(filepath.Dir(full)), filepath.Base(full))
}

// AbsPath returns the absolute path, or the given one if there is none.
func AbsPath(file string) string {
	full, _ := filepath.Abs(file)
	return cmp.Or(full, file)
}

// ModeIn returns the mode for a new file or folder in dir: perm, and the owner's permissions for the group too if the group can
// write to dir. The umask still applies.
func ModeIn(dir string, perm os.FileMode) os.FileMode {
	if info, err := os.Stat(dir); err == nil && info.Mode()&0o020 != 0 {
		return perm | perm&0o700>>3
	}
	return perm
}
