package workspace

import (
	"os"

	"golang.org/x/sys/unix"
)

// closeProgram closes a file that was just written, and returns when the file can be executed.
//
// Linux refuses to execute a file that is open for writing. A process that another job forks during the copy inherits the
// descriptor, and keeps it until it starts its own program. A lock on that descriptor lasts until its last copy is closed, so
// closeProgram waits for the lock. On a file system without locks, it only closes the file.
func closeProgram(out *os.File) error {
	reader, err := os.Open(out.Name())
	if err != nil {
		return out.Close()
	}
	defer reader.Close()
	_ = unix.Flock(int(out.Fd()), unix.LOCK_EX)
	if err := out.Close(); err != nil {
		return err
	}
	_ = unix.Flock(int(reader.Fd()), unix.LOCK_SH)
	return nil
}
