package runner

import (
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"

	"isrgrade/runner/internal/processtree"

	"golang.org/x/sys/unix"
)

// killPause is how long to wait after killing processes, before checking whether they are gone.
const killPause = time.Millisecond

// killAndReap kills and reaps every process of the program. The supervisor, the process that runs this code,
// adopts all orphaned descendants. So once it has no children, no process of the program is left.
func (s *supervisor) killAndReap(p *program) error {
	err := s.reapEnded(p)
	for err == nil {
		if err = s.killAll(p); err != nil {
			return err
		}
		if s.config.Level == LevelFull {
			err = s.reap(p, 0) // blocking is safe: the whole PID namespace was killed
		} else {
			time.Sleep(killPause)
			err = s.reap(p, unix.WNOHANG)
		}
	}
	if errors.Is(err, unix.ECHILD) {
		return nil
	}
	return err
}

// reapEnded reaps the children that have already exited, without blocking. In the common case no child
// remains, so it returns ECHILD and nothing needs to be killed.
func (s *supervisor) reapEnded(p *program) error { return s.reap(p, unix.WNOHANG) }

// reap reaps children until none is left, and then returns ECHILD. If options is WNOHANG, it returns
// nil as soon as all remaining children are still running.
func (s *supervisor) reap(p *program, options int) error {
	for {
		var status syscall.WaitStatus
		var usage syscall.Rusage
		pid, err := syscall.Wait4(-1, &status, options, &usage)
		switch {
		case errors.Is(err, unix.EINTR):
			continue
		case errors.Is(err, unix.ECHILD):
			return unix.ECHILD
		case err != nil:
			return fmt.Errorf("wait for the program's processes: %w", err)
		case pid == 0:
			return nil
		}
		p.recordExit(pid, status, usage)
	}
}

// recordExit records the status and peak memory of a reaped process.
func (p *program) recordExit(pid int, status syscall.WaitStatus, usage syscall.Rusage) {
	if pid == p.pid {
		p.reaped = true
		p.report.Status = status
	}
	p.report.PeakRSS = max(p.report.PeakRSS, childPeak(&usage))
}

// killAll kills all processes of the program. It may be called only while the supervisor has a child.
// Processes that have left the program's process group are found in the process table.
func (s *supervisor) killAll(p *program) error {
	s.signalAll(p, unix.SIGKILL)
	switch s.config.Level {
	case LevelFull:
		return nil
	case LevelRestricted:
		// signalAll does not signal the process group once its leader has been reaped, because the group's ID may have
		// been reused. At this level no process can leave the group, so the supervisor's remaining child is still in it
		// and keeps the ID in use. Signaling the group is therefore safe, and it also reaches children that are just
		// being forked.
		_ = unix.Kill(-p.pid, unix.SIGKILL)
	}
	_, err := processtree.KillAll(os.Getpid())
	return err
}
