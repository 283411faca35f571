//go:build unix

package osfile

import (
	"io/fs"
	"os"
	"syscall"
)

// umask is read at the start, because reading it briefly changes it for all threads.
var umask = func() int {
	mask := syscall.Umask(0o077)
	syscall.Umask(mask)
	return mask
}()

// SharedGroup returns the group of a folder, and whether it is meant to share what is written there: the folder is setgid, and
// the umask withholds nothing from the group.
func SharedGroup(dir string) (int, bool) {
	info, err := os.Stat(dir)
	if err != nil || info.Mode()&fs.ModeSetgid == 0 || umask&0o070 != 0 {
		return 0, false
	}
	return int(info.Sys().(*syscall.Stat_t).Gid), true
}

// Share gives a file or folder to a group, with the permissions of its owner. It does not follow a link.
func Share(path string, group int) error {
	info, err := os.Lstat(path)
	if err != nil || !info.IsDir() && !info.Mode().IsRegular() {
		return err
	}
	if int(info.Sys().(*syscall.Stat_t).Gid) != group {
		if err := os.Lchown(path, -1, group); err != nil {
			return err // the permissions would go to another group
		}
	}
	mode := info.Mode() | info.Mode()&0o700>>3
	if info.IsDir() {
		mode |= fs.ModeSetgid
	}
	if mode == info.Mode() {
		return nil
	}
	return os.Chmod(path, mode)
}
