// Package restrict permanently drops the privileges of one operating system thread. Processes
// that the thread starts inherit the restrictions; other threads are unaffected. Resource
// limits and namespaces are left to the caller.
//
// Invariants:
//   - A restriction that cannot be applied, or is not in force afterwards, is an error.
//   - The calling goroutine must stay locked to its thread forever. The thread must not be the
//     main thread, whose privileges decide which signals the process may receive.
package restrict

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"golang.org/x/sys/unix"
)

// Rules describe what a restricted thread and its child processes may still do.
type Rules struct {
	// Read and Write list absolute paths of files and folders. Those in Read may be read and executed;
	// those in Write may also be written. A path that does not exist is ignored.
	Read, Write []string
	// AllowMetadataChanges allows chmod and the setting of times, which Landlock does not restrict by path.
	// [ConfineMetadata] does that.
	AllowMetadataChanges bool
	// SetpgidKey, if not 0, prevents processes from leaving their process group, so that one signal
	// reaches all of them. It acts as a password: setpgid is allowed only with this value as the group
	// ID, and the confined programs do not know the value. The seccomp filter compares all 64 bits of
	// the argument, but setpgid itself uses only the lower 32. The key's lower 32 bits are 0, so a
	// caller that knows the key creates a new process group.
	SetpgidKey uint64
	// Landlock enables Landlock. Without it, Read and Write are ignored.
	Landlock bool
}

// Thread applies rules to the calling thread.
func Thread(rules Rules) error {
	self := threadIdentity{process: unix.Getpid(), thread: unix.Gettid()}
	if self.process == self.thread {
		return errors.New("refusing to restrict the first thread of the process")
	}
	if err := dropCapabilities(); err != nil {
		return fmt.Errorf("drop capabilities: %w", err)
	}
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return fmt.Errorf("set no_new_privs: %w", err)
	}
	if rules.Landlock {
		if err := restrictPaths(rules); err != nil {
			return fmt.Errorf("apply Landlock: %w", err)
		}
	}
	if err := filterSystemCalls(self, rules); err != nil {
		return fmt.Errorf("apply seccomp: %w", err)
	}
	return verify()
}

// NewSetpgidKey returns a random value for Rules.SetpgidKey, which a program cannot guess within one run.
func NewSetpgidKey() (uint64, error) {
	var random [4]byte
	if _, err := rand.Read(random[:]); err != nil {
		return 0, fmt.Errorf("make a key for process groups: %w", err)
	}
	// The lower 32 bits must be 0, because setpgid reads them as the group ID. The mask keeps the key positive as an int,
	// and the "|1" keeps it from being 0, which would mean that there is no key.
	return uint64(binary.NativeEndian.Uint32(random[:])&math.MaxInt32|1) << 32, nil
}

// verify checks that the restrictions are in force.
func verify() error {
	if mode, err := unix.PrctlRetInt(unix.PR_GET_NO_NEW_PRIVS, 0, 0, 0, 0); err != nil || mode != 1 {
		return fmt.Errorf("no_new_privs is not in force (%d, %w)", mode, err)
	}
	if mode, err := unix.PrctlRetInt(unix.PR_GET_SECCOMP, 0, 0, 0, 0); err != nil || mode != unix.SECCOMP_MODE_FILTER {
		return fmt.Errorf("seccomp is not in force (%d, %w)", mode, err)
	}
	if fd, err := unix.Socket(unix.AF_UNIX, unix.SOCK_STREAM, 0); !errors.Is(err, unix.EPERM) {
		_ = unix.Close(fd)
		return fmt.Errorf("a socket can still be made (%w)", err)
	}
	return verifyNoCapabilities()
}
