package runner

import (
	"syscall"

	"golang.org/x/sys/windows"
)

// waitStatus is the exit code of a process. If the process crashed, the exit code is an exception
// code, which Signal translates to the signal that the same fault raises on Unix.
type waitStatus uint32

// On Unix, these signals report that the rlimit on CPU time or on file size was exceeded. Windows has no equivalent, so
// they get values that waitStatus.Signal never returns.
const (
	sigXCPU syscall.Signal = -1
	sigXFSZ syscall.Signal = -2
)

func (s waitStatus) ExitStatus() int { return int(int32(s)) }

func (s waitStatus) Signaled() bool { return s.Signal() != 0 }

func (s waitStatus) Signal() syscall.Signal {
	switch windows.NTStatus(s) {
	case windows.STATUS_ACCESS_VIOLATION, windows.STATUS_STACK_OVERFLOW:
		return syscall.SIGSEGV
	case windows.STATUS_INTEGER_DIVIDE_BY_ZERO, windows.STATUS_INTEGER_OVERFLOW:
		return syscall.SIGFPE
	case windows.STATUS_ILLEGAL_INSTRUCTION, windows.STATUS_PRIVILEGED_INSTRUCTION:
		return syscall.SIGILL
	case windows.STATUS_STACK_BUFFER_OVERRUN, windows.STATUS_HEAP_CORRUPTION: // abort() raises STATUS_STACK_BUFFER_OVERRUN
		return syscall.SIGABRT
	}
	return 0
}

func signalName(sig syscall.Signal) string {
	return map[syscall.Signal]string{
		syscall.SIGSEGV: "SIGSEGV", syscall.SIGFPE: "SIGFPE", syscall.SIGILL: "SIGILL", syscall.SIGABRT: "SIGABRT",
	}[sig]
}
