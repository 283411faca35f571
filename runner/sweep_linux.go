package runner

import (
	"errors"
	"fmt"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// sweepPause is the time that killed processes get to die.
const sweepPause = time.Millisecond

// sweep kills and reaps every process of the program. The supervisor adopts all orphans, so
// none is left exactly when it has no child.
func (s *supervisor) sweep(p *program) error {
	err := s.reapEnded(p)
	for err == nil {
		if err = s.killAll(p); err != nil {
			return err
		}
		if s.config.Level == LevelFull {
			err = s.reap(p, 0)
		} else {
			time.Sleep(sweepPause)
			err = s.reap(p, unix.WNOHANG)
		}
	}
	if errors.Is(err, unix.ECHILD) {
		return nil
	}
	return err
}

// reapEnded reaps without blocking. In the common case it returns ECHILD, and no kill is
// needed.
func (s *supervisor) reapEnded(p *program) error { return s.reap(p, unix.WNOHANG) }

// reap waits for children until none is left, when it returns ECHILD, or, with WNOHANG, until
// the rest are still running.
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
		p.note(pid, status, usage)
	}
}

// note records the status and peak memory of a reaped process. A process starts with the
// supervisor's resident size, so a peak that is no larger is ignored.
func (p *program) note(pid int, status syscall.WaitStatus, usage syscall.Rusage) {
	if pid == p.pid {
		p.reaped = true
		p.report.Status = status
	}
	var own syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_SELF, &own) == nil && maxRSS(&usage) > maxRSS(&own) {
		p.report.PeakRSS = max(p.report.PeakRSS, maxRSS(&usage))
	}
}

// killAll kills all processes but the supervisor, which must have a child. Those that left the
// program's group are found in the process table.
func (s *supervisor) killAll(p *program) error {
	s.signalAll(p, unix.SIGKILL)
	switch s.config.Level {
	case LevelFull:
		return nil
	case LevelRestricted:
		// The child cannot have left the group, so the group's number is still in use
		// even if its leader was reaped. No fork escapes a signal to a group.
		_ = unix.Kill(-p.pid, unix.SIGKILL)
	}
	return s.monitor.killAll()
}
