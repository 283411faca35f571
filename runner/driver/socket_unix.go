//go:build unix

package driver

import (
	"os"
	"syscall"
)

// SocketPair returns two connected sockets. The first is for this process and supports deadlines. The
// second is for a child process and is in blocking mode.
func SocketPair() (ours, theirs *os.File, err error) {
	syscall.ForkLock.RLock() // prevent a fork until close-on-exec is set; macOS cannot set it atomically
	defer syscall.ForkLock.RUnlock()
	pair, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
	if err != nil {
		return nil, nil, err
	}
	syscall.CloseOnExec(pair[0])
	syscall.CloseOnExec(pair[1])
	_ = syscall.SetNonblock(pair[0], true) // os.File supports deadlines only on a non-blocking descriptor
	return os.NewFile(uintptr(pair[0]), "socket"), os.NewFile(uintptr(pair[1]), "socket"), nil
}
