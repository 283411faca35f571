package tempfolder

import (
	"errors"
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// maxDepth limits the nesting of folders, because Measure keeps one descriptor open for each level.
const maxDepth = 400

// DiskUsage is the size of a folder.
type DiskUsage struct {
	Bytes   int64
	Entries int
}

// Measure returns the disk usage of a folder, which a program may be changing meanwhile. An entry that
// disappears counts as empty. The walk stops once it has seen more than maxEntries entries. Nesting
// deeper than maxDepth is reported as more than maxEntries entries.
func Measure(folder string, maxEntries int) (DiskUsage, error) {
	// O_NOATIME keeps the folder's access time unchanged. Otherwise a [Snapshot] would take this
	// measurement for a change made by the program.
	fd, err := unix.Open(folder, unix.O_RDONLY|unix.O_DIRECTORY|unix.O_NOFOLLOW|unix.O_CLOEXEC|unix.O_NOATIME, 0)
	if errors.Is(err, unix.ENOENT) || errors.Is(err, unix.ENOTDIR) || errors.Is(err, unix.ELOOP) {
		return DiskUsage{Entries: 1}, nil // a program removed the folder, or replaced it with a file or link
	}
	if errors.Is(err, unix.EACCES) {
		fd, err = openUnreadable(unix.AT_FDCWD, folder)
	}
	if err != nil {
		return DiskUsage{}, fmt.Errorf("open %s: %w", folder, err)
	}
	w := usageWalk{limit: maxEntries, used: DiskUsage{Entries: 1}}
	w.walk(fd, 0)
	return w.used, nil
}

// usageWalk holds the state of one call to Measure. The walk opens each folder relative to its parent's descriptor, so
// that a symbolic link cannot lead it out of the measured folder.
type usageWalk struct {
	limit int
	used  DiskUsage
}

func (w *usageWalk) walk(fd, depth int) {
	folder := os.NewFile(uintptr(fd), "folder")
	defer folder.Close()
	names, _ := folder.Readdirnames(max(1, w.limit+1-w.used.Entries))
	for _, name := range names {
		var stat unix.Stat_t
		w.used.Entries++
		if w.used.Entries > w.limit {
			return
		}
		if unix.Fstatat(fd, name, &stat, unix.AT_SYMLINK_NOFOLLOW) != nil {
			continue
		}
		w.used.Bytes += stat.Blocks * unix.S_BLKSIZE
		if stat.Mode&unix.S_IFMT == unix.S_IFDIR {
			w.enter(fd, name, depth+1)
		}
	}
}

func (w *usageWalk) enter(parent int, name string, depth int) {
	if depth > maxDepth {
		w.used.Entries = w.limit + 1
		return
	}
	fd, err := unix.Openat(parent, name, unix.O_RDONLY|unix.O_DIRECTORY|unix.O_NOFOLLOW|unix.O_CLOEXEC, 0)
	if errors.Is(err, unix.EACCES) {
		fd, err = openUnreadable(parent, name)
	}
	if err == nil {
		w.walk(fd, depth)
	}
}

// openUnreadable restores the permissions of an unreadable folder and opens it, so that a program
// cannot hide files from the count.
func openUnreadable(parent int, name string) (int, error) {
	handle, err := unix.Openat(parent, name, unix.O_PATH|unix.O_DIRECTORY|unix.O_NOFOLLOW|unix.O_CLOEXEC, 0)
	if err != nil {
		return -1, err
	}
	defer unix.Close(handle)
	path := fmt.Sprintf("/proc/self/fd/%d", handle)
	if err := unix.Chmod(path, 0o700); err != nil {
		return -1, err
	}
	return unix.Open(path, unix.O_RDONLY|unix.O_DIRECTORY|unix.O_CLOEXEC, 0)
}

// FileSystemUsage returns the bytes in use on the file system of path, and whether it has run out of
// blocks or inodes.
func FileSystemUsage(path string) (used int64, full bool, err error) {
	var stat unix.Statfs_t
	err = unix.Statfs(path, &stat)
	for errors.Is(err, unix.EINTR) {
		err = unix.Statfs(path, &stat)
	}
	if err != nil {
		return 0, false, fmt.Errorf("measure the space in %s: %w", path, err)
	}
	return int64(stat.Blocks-stat.Bfree) * stat.Bsize, stat.Bfree == 0 || stat.Ffree == 0, nil
}
