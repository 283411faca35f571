//go:build unix

package tempfolder

import (
	"errors"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// lockGracePeriod is the age up to which an unlocked folder is kept, provided that the pid in its name is in
// use. The process may have just created the folder and not locked it yet.
const lockGracePeriod = time.Minute

func removeIfAbandoned(path string, pid int) {
	// Check the folder's age before trying its lock. If another process has just created the folder in Make and has not
	// locked it yet, holding the lock here even briefly would make that call fail.
	info, err := os.Lstat(path)
	if err != nil || isRunning(pid) && time.Since(info.ModTime()) < lockGracePeriod {
		return
	}
	held, err := lock(path)
	if err != nil {
		return // the folder is in use, or belongs to another user
	}
	defer held.Close()
	_ = RemoveAll(path)
}

// isRunning reports whether a pid is in use. If a folder was created in another container, the pid in its
// name may belong to an unrelated process here.
func isRunning(pid int) bool {
	err := unix.Kill(pid, 0)
	return err == nil || errors.Is(err, unix.EPERM)
}

// lock takes an exclusive lock on a folder without waiting, which marks the folder as in use. The lock is released when
// the returned file is closed or the process exits.
func lock(path string) (*os.File, error) {
	fd, err := unix.Open(path, unix.O_RDONLY|unix.O_DIRECTORY|unix.O_NOFOLLOW|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	folder := os.NewFile(uintptr(fd), path)
	if err := unix.Flock(fd, unix.LOCK_EX|unix.LOCK_NB); err != nil {
		return nil, errors.Join(err, folder.Close())
	}
	return folder, nil
}

func unlock(folder *os.File) error { return folder.Close() }
