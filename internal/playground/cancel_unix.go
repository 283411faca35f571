//go:build unix

package playground

import (
	"os/exec"
	"syscall"
)

// cancelWithChildren makes cancellation also kill the go command's compilers.
func cancelWithChildren(command *exec.Cmd) {
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGKILL) }
}
