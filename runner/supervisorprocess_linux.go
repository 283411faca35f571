package runner

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"time"

	"isrgrade/runner/internal/processtree"

	"golang.org/x/sys/unix"
)

// supervisorProcess is a running supervisor, the child process that sets up a sandbox and runs
// programs in it. The caller must eventually call wait or kill.
type supervisorProcess struct {
	cmd    *exec.Cmd
	exited chan struct{}
}

// startSupervisor starts this binary again as a supervisor, in new namespaces if level is LevelFull.
// Linux sends the parent-death signal when the thread that started a child exits, so a goroutine stays
// locked to that thread until the supervisor is gone.
func startSupervisor(options Options, level Level, files ...*os.File) (*supervisorProcess, error) {
	p := &supervisorProcess{cmd: supervisorCommand(options, level), exited: make(chan struct{})}
	p.cmd.ExtraFiles = files
	started := make(chan error)
	go func() {
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		err := p.cmd.Start()
		started <- err
		if err == nil {
			_ = p.cmd.Wait()
			close(p.exited)
		}
	}()
	if err := <-started; err != nil {
		return nil, fmt.Errorf("start a supervisor: %w", err)
	}
	return p, nil
}

func supervisorCommand(options Options, level Level) *exec.Cmd {
	path := options.Executable
	if path == "" {
		path = "/proc/self/exe"
	}
	cmd := &exec.Cmd{
		Path: path, Args: []string{supervisorName}, Dir: "/",
		Env:         []string{"GOTRACEBACK=none", "GOMAXPROCS=2"},
		SysProcAttr: &syscall.SysProcAttr{Setsid: true},
	}
	if level == LevelFull {
		useNewNamespaces(cmd.SysProcAttr)
	}
	return cmd
}

// useNewNamespaces makes the supervisor start in new namespaces. The user ID is mapped to itself, so that
// file ownership looks the same inside. The ambient capabilities let a non-root supervisor mount file
// systems after exec; the programs that it starts get no capabilities.
func useNewNamespaces(attr *syscall.SysProcAttr) {
	attr.Cloneflags = unix.CLONE_NEWUSER | unix.CLONE_NEWPID | unix.CLONE_NEWNS |
		unix.CLONE_NEWNET | unix.CLONE_NEWIPC | unix.CLONE_NEWUTS
	attr.UidMappings = []syscall.SysProcIDMap{{ContainerID: os.Getuid(), HostID: os.Getuid(), Size: 1}}
	attr.GidMappings = []syscall.SysProcIDMap{{ContainerID: os.Getgid(), HostID: os.Getgid(), Size: 1}}
	attr.AmbientCaps = []uintptr{unix.CAP_SYS_ADMIN, unix.CAP_SETPCAP}
}

// wait waits for the supervisor, which exits when its socket closes, and kills it after a
// timeout.
func (p *supervisorProcess) wait(timeout time.Duration) error {
	select {
	case <-p.exited:
		return nil
	case <-time.After(timeout):
	}
	err := p.cmd.Process.Kill()
	<-p.exited
	return errors.Join(fmt.Errorf("a sandbox supervisor did not end within %v and was killed", timeout), err)
}

// kill kills an unresponsive supervisor. It kills the programs first, because they can be found
// only while they are descendants of the supervisor.
func (p *supervisorProcess) kill() error {
	killed := p.killPrograms()
	err := p.cmd.Process.Kill()
	<-p.exited
	return errors.Join(killed, err)
}

// killPrograms kills the supervisor's descendants until none is alive. It also kills their
// groups, so that no fork in progress escapes.
func (p *supervisorProcess) killPrograms() error {
	for range killRounds {
		alive, err := processtree.Measure(p.cmd.Process.Pid, nil)
		if err != nil || len(alive.PIDs) == 0 {
			return err
		}
		for _, pid := range alive.PIDs {
			_ = unix.Kill(-pid, unix.SIGKILL) // fails with ESRCH if pid leads no group
			_ = unix.Kill(pid, unix.SIGKILL)  // fails with ESRCH if the process is gone
		}
		time.Sleep(killPause)
	}
	return errors.New("programs of a supervisor that did not answer are still there")
}

// killRounds is the number of attempts that killPrograms makes. The pauses between them add up to
// several seconds, because a killed process may take that long to die on a busy machine.
const killRounds = 5000
