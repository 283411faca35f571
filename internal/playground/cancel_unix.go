//go:build unix

package playground

import (
	"os/exec"
	"syscall"
)

// cancelWithChildren arranges that cancelling the command also kills its child processes, such as the
// compilers that the go command starts.
func cancelWithChildren(command *exec.Cmd) {
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGKILL) }
}
