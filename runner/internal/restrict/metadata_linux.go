package restrict

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"unsafe"

	seccomp "github.com/elastic/go-seccomp-bpf"
	"github.com/elastic/go-seccomp-bpf/arch"
	"golang.org/x/sys/unix"
)

// Builds must change the modes and times of their own files, and Landlock cannot limit that to some paths. So the
// kernel hands those system calls to this process, which performs them itself; see seccomp_unotify(2).

// ErrCannotConfineMetadata reports that the machine does not let this process handle the calls of its children.
var ErrCannotConfineMetadata = errors.New("the machine does not let a process handle the system calls of its children")

// ConfineMetadata lets the children of the calling thread change modes and times only inside folders, whose paths must
// have no symbolic links. For any other file, such a call succeeds without an effect, so that no build fails because of
// it. The thread must have been restricted by [Thread]. An unrestricted thread serves the calls until the process ends.
func ConfineMetadata(folders []string) error {
	info, err := arch.GetInfo("")
	if err != nil {
		return fmt.Errorf("find the list of system calls: %w", err)
	}
	listener, err := newListener(info)
	// A process can have only one listener, which some container runtimes take. A kernel before 5.19 to which Landlock
	// was backported may not know the flags.
	if errors.Is(err, unix.EBUSY) || errors.Is(err, unix.EINVAL) {
		return ErrCannotConfineMetadata
	}
	if err != nil {
		return fmt.Errorf("listen for changes of modes and times: %w", err)
	}
	go serveMetadataCalls(listener, info, folders)
	return nil
}

// CanReadChildren reports whether a process may read the memory of its children, which [ConfineMetadata] needs. The
// security module Yama forbids that in its modes 2 and 3. Call it before [Thread], which hides the setting.
func CanReadChildren() bool {
	mode, _ := os.ReadFile("/proc/sys/kernel/yama/ptrace_scope") // without Yama, the file is missing
	return !slices.Contains([]string{"2", "3"}, strings.TrimSpace(string(mode)))
}

// newListener installs a filter that suspends the calls, and returns the descriptor from which to receive them.
func newListener(info *arch.Info) (uintptr, error) {
	suspended := seccomp.SyscallGroup{Names: knownCalls(info, metadataCalls), Action: seccomp.ActionUserNotify}
	policy := seccomp.Policy{DefaultAction: seccomp.ActionAllow, Syscalls: []seccomp.SyscallGroup{suspended}}
	// The second flag keeps a signal from interrupting a call that is being served.
	return installFilter(policy, unix.SECCOMP_FILTER_FLAG_NEW_LISTENER|unix.SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV)
}

// notification is struct seccomp_notif of linux/seccomp.h.
type notification struct {
	id     uint64
	thread uint32
	_      uint32 // flags
	call   int32
	_      uint32 // architecture; the filter passes on only native calls
	_      uint64 // instruction pointer
	args   [6]uint64
}

// response is struct seccomp_notif_resp of linux/seccomp.h.
type response struct {
	id    uint64
	_     int64 // the result of a call that succeeds
	errno int32 // negated
	_     uint32
}

// serveMetadataCalls answers the suspended calls. If it has to give up, all further ones fail with ENOSYS.
func serveMetadataCalls(listener uintptr, info *arch.Info, folders []string) {
	defer unix.Close(int(listener))
	for {
		var n notification
		_, _, errno := unix.Syscall(unix.SYS_IOCTL, listener, unix.SECCOMP_IOCTL_NOTIF_RECV, uintptr(unsafe.Pointer(&n)))
		if errno == unix.EINTR || errno == unix.ENOENT { // ENOENT means that a signal has interrupted the caller
			continue
		}
		if errno != 0 {
			return
		}
		r := response{id: n.id}
		if err := caller(n.thread).perform(info.SyscallNumbers[int(n.call)], n.args, folders); err != nil {
			errno = unix.EPERM
			errors.As(err, &errno)
			r.errno = -int32(errno)
		}
		// Sending fails only if the caller has been killed meanwhile.
		_, _, _ = unix.Syscall(unix.SYS_IOCTL, listener, unix.SECCOMP_IOCTL_NOTIF_SEND, uintptr(unsafe.Pointer(&r)))
	}
}
