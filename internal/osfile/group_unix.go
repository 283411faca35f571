//go:build unix

package osfile

import (
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// umask is the process's umask. It is read once at startup, because the only way to read it is to set it, which briefly
// affects all threads.
var umask = func() int {
	mask := syscall.Umask(0o077)
	syscall.Umask(mask)
	return mask
}()

// SharedGroup reports whether the files written in dir are meant to be shared with the folder's Unix group, and if so
// returns the group's ID. That is the case if the folder has the setgid bit and the umask withholds no permission from
// the group.
func SharedGroup(dir string) (int, bool) {
	info, err := os.Stat(dir)
	if err != nil || info.Mode()&fs.ModeSetgid == 0 || umask&0o070 != 0 {
		return 0, false
	}
	return int(info.Sys().(*syscall.Stat_t).Gid), true
}

// Share assigns a file or folder to a Unix group, and gives the group the same permissions as the owner. A folder also
// gets the setgid bit. Share does nothing to a symbolic link.
func Share(path string, group int) error {
	info, err := os.Lstat(path)
	if err != nil || !info.IsDir() && !info.Mode().IsRegular() {
		return err
	}
	if int(info.Sys().(*syscall.Stat_t).Gid) != group {
		if err := os.Lchown(path, -1, group); err != nil {
			return err // do not change the mode, since the permissions would go to the wrong group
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

// MakePrivate gives a file that a shell has just made the mode for secrets in the current folder. It leaves alone a
// file whose mode somebody has chosen, and one that belongs to another user.
func MakePrivate(file *os.File) {
	usual := 0o666 &^ fs.FileMode(umask)
	if info, err := file.Stat(); err == nil && info.Mode() == usual && info.Size() == 0 {
		_ = file.Chmod(usual & PrivateMode("."))
	}
}

// belongsToTeam reports whether [SharedGroup] holds for dir, or dir is inside a setgid folder to which its group can
// write. A folder that is made there inherits the group and the bit, but umask 022 takes the permission to write. The
// search ends at a folder of another group, or one that its owner has closed to the group.
func belongsToTeam(dir string) bool {
	if _, isShared := SharedGroup(dir); isShared {
		return true
	}
	dir = RealPath(dir)
	group, isOpen := inheritedGroup(dir)
	for isOpen && !isWritableByGroup(dir) && dir != filepath.Dir(dir) {
		dir = filepath.Dir(dir)
		above, isAboveOpen := inheritedGroup(dir)
		isOpen = isAboveOpen && above == group
	}
	return isOpen && isWritableByGroup(dir)
}

// inheritedGroup returns the group of a folder, and reports whether it has the setgid bit and that group can enter it.
func inheritedGroup(dir string) (group uint32, isOpen bool) {
	const open = fs.ModeSetgid | 0o010
	info, err := os.Stat(dir)
	if err != nil {
		return 0, false
	}
	return info.Sys().(*syscall.Stat_t).Gid, info.Mode()&open == open
}
