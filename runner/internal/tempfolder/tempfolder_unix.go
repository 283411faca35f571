//go:build unix

package tempfolder

import (
	"errors"
	"os"
	"time"

	"golang.org/x/sys/unix"

	"isrgrade/runner/internal/removal"
)

// newAge is the age below which an unlocked folder is kept if its pid is in use: a new folder
// is not locked yet.
const newAge = time.Minute

func removeIfLeft(path string, pid int) {
	held, err := lock(path)
	if err != nil {
		return // in use, or another user's
	}
	defer held.Close()
	info, err := held.Stat()
	if err != nil || lives(pid) && time.Since(info.ModTime()) < newAge {
		return
	}
	_ = removal.All(path)
}

// lives reports whether a pid is in use. It may be unrelated to a folder that was created in
// another container.
func lives(pid int) bool {
	err := unix.Kill(pid, 0)
	return err == nil || errors.Is(err, unix.EPERM)
}

// lock takes a lock that is released when the process exits.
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
