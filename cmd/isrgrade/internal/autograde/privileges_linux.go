package autograde

import (
	"fmt"
	"syscall"

	"golang.org/x/sys/unix"
)

// becomeNobody changes the user of all threads. It also keeps child processes, which run as the
// same user, from reading this process's memory and open files.
func becomeNobody() error {
	if err := syscall.Setgroups(nil); err != nil {
		return fmt.Errorf("%w (setgroups: %v)", errCannotSwitch, err)
	}
	if err := syscall.Setgid(nobody); err != nil {
		return fmt.Errorf("become the group %d: %w", nobody, err)
	}
	if err := syscall.Setuid(nobody); err != nil {
		return fmt.Errorf("become the user %d: %w", nobody, err)
	}
	if err := unix.Prctl(unix.PR_SET_DUMPABLE, 0, 0, 0, 0); err != nil {
		return fmt.Errorf("close the grader's memory to other processes: %w", err)
	}
	return nil
}
