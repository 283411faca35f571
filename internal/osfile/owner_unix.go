//go:build unix

package osfile

import (
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// HasOtherOwner reports whether a file, or the symbolic link to it, belongs to another user who is not known to be of
// the same team. A team's folder has the setgid bit, and only its group can write to it.
func HasOtherOwner(path string) bool {
	const writableByAll = 0o002
	dir, err := os.Stat(filepath.Dir(path))
	if err == nil && dir.Mode()&(fs.ModeSetgid|writableByAll) == fs.ModeSetgid {
		return false
	}
	return hasOtherOwner(os.Lstat(path)) || hasOtherOwner(os.Stat(path))
}

func hasOtherOwner(info fs.FileInfo, err error) bool {
	return err == nil && int(info.Sys().(*syscall.Stat_t).Uid) != os.Geteuid()
}
