package runner

import (
	"errors"
	"fmt"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"isrgrade/runner/internal/diskusage"
	"isrgrade/runner/internal/processtree"
)

const (
	// firstPollAfter is the delay before the first poll, a check of the program's resource use against
	// the limits. Most programs finish sooner and are never polled.
	firstPollAfter = 4 * time.Millisecond
	// nextPollAfter is the usual pause between polls. It bounds what a program can consume unnoticed.
	nextPollAfter = 10 * time.Millisecond
	// growingPollAfter is the shorter pause that applies while the program is starting many processes.
	growingPollAfter = 2 * time.Millisecond
	// pollPauseFactor is the minimum pause after a poll, as a multiple of the poll's CPU time. When
	// there are many processes to read, it keeps polling from taking the CPU away from the program.
	pollPauseFactor = 20
)

// maxScratchEntries limits the number of files and folders in a program's scratch folder, its
// temporary working directory. Even an empty file takes up space on disk.
const maxScratchEntries = 16384

// watch returns when the program has ended or must be ended.
func (s *supervisor) watch(p *program) error {
	deadline := p.started.Add(s.config.Limits.Wall)
	poll := p.started.Add(firstPollAfter)
	for {
		ended, err := s.await(p, earliest(poll, deadline))
		if ended || err != nil {
			return err
		}
		now := time.Now()
		if !now.Before(deadline) {
			return s.stopAtWallLimit(p)
		}
		if now.Before(poll) {
			continue
		}
		before, err := cpuTime(syscall.RUSAGE_SELF)
		if err != nil {
			return err
		}
		p.report.Stopped, err = s.poll(p)
		if p.report.Stopped != Exited || p.reaped || err != nil {
			return err
		}
		after, err := cpuTime(syscall.RUSAGE_SELF)
		if err != nil {
			return err
		}
		poll = time.Now().Add(max(nextPollAfter, pollPauseFactor*(after-before)))
		if p.growing {
			poll = time.Now().Add(growingPollAfter)
		}
	}
}

func earliest(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// await waits until the program ends, the grader closes the socket, or the given deadline passes.
func (s *supervisor) await(p *program, until time.Time) (ended bool, err error) {
	events := []unix.PollFd{
		{Fd: int32(p.pidfd), Events: unix.POLLIN},
		{Fd: supervisorSocket, Events: unix.POLLIN},
	}
	timeout := unix.NsecToTimespec(max(0, time.Until(until).Nanoseconds()))
	_, err = unix.Ppoll(events, &timeout, nil)
	switch {
	case errors.Is(err, unix.EINTR):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("wait for the program: %w", err)
	case events[1].Revents != 0:
		return false, errAbandoned
	}
	return events[0].Revents != 0, nil
}

// poll compares the program's resource use with the limits. A program that may be a fork bomb is
// paused during the comparison.
func (s *supervisor) poll(p *program) (Ending, error) {
	if err := s.pauseIfForking(p); err != nil {
		return Exited, err
	}
	ending, err := s.checkLimits(p)
	if ending == Exited && err == nil && p.paused {
		err = s.resume(p)
	}
	return ending, err
}

// checkLimits returns the first limit that the program has exceeded, or Exited if there is none.
func (s *supervisor) checkLimits(p *program) (Ending, error) {
	if err := s.reap(p, unix.WNOHANG); err != nil && !errors.Is(err, unix.ECHILD) {
		return Exited, err
	}
	written, err := writtenSizes(p)
	if err != nil {
		return Exited, err
	}
	alive, err := s.measureProcesses(p)
	if err != nil {
		return Exited, err
	}
	limits := s.config.Limits
	switch {
	case written.longest() > limits.Stdout:
		return OutputLimit, nil
	case alive.Tasks > limits.Processes: // checked before memory, which many processes inflate
		return ProcessLimit, nil
	}
	if err := s.lowerPriority(p, len(alive.PIDs)); err != nil {
		return Exited, err
	}
	held, err := s.heldResources(alive.PIDs)
	if err != nil {
		return Exited, err
	}
	p.report.PeakRSS = max(p.report.PeakRSS, alive.RSS+held.Buffers)
	switch {
	// held.Hidden means that a process hides its descriptors. Its memory then cannot be measured, so it
	// is treated as being over the limit.
	case p.report.PeakRSS > limits.Memory, held.Hidden:
		return MemoryLimit, nil
	case p.report.CPU > limits.CPU:
		return CPULimit, nil
	case !p.reaped && p.lingers(limits, written.stdout):
		p.report.Waited = p.delays.sum
		return WallLimit, nil
	}
	if ending, err := s.checkScratch(held.Unlinked); ending != Exited || err != nil {
		return ending, err
	}
	return s.checkBuild(held.Unlinked)
}

// measureProcesses measures the program's running processes, and updates its CPU time and scheduling delays.
func (s *supervisor) measureProcesses(p *program) (processtree.Usage, error) {
	reapedCPU, err := cpuTime(syscall.RUSAGE_CHILDREN)
	if err != nil {
		return processtree.Usage{}, err
	}
	alive, err := s.monitor.processes()
	if err != nil {
		return processtree.Usage{}, err
	}
	p.report.CPU = alive.CPU + reapedCPU - p.cpuBefore
	files, err := s.memoryFiles()
	if err != nil {
		return processtree.Usage{}, err
	}
	alive.RSS += files
	return alive, s.pollDelays(p, alive.PIDs)
}

// checkScratch returns ScratchLimit if the scratch space is used up. Below LevelFull it walks
// the folder, which is usually empty, and adds the bytes of unlinked open files.
func (s *supervisor) checkScratch(unlinked int64) (Ending, error) {
	if s.config.Level != LevelFull {
		used, err := s.monitor.usage(maxScratchEntries, s.config.Scratch)
		used.Bytes += unlinked
		if err == nil && (used.Bytes > s.config.Limits.Scratch || used.Entries > maxScratchEntries) {
			return ScratchLimit, nil
		}
		return Exited, err
	}
	for _, folder := range s.config.Writable {
		_, full, err := diskusage.FileSystem(folder)
		if err != nil {
			return Exited, err
		}
		if full {
			return ScratchLimit, nil
		}
	}
	return Exited, nil
}

// checkScratchAtEnd checks the scratch space once more after the run. This counts what was written
// after the last poll, so that the outcome does not depend on timing.
func (s *supervisor) checkScratchAtEnd(r *runReport) error {
	if r.Stopped != Exited {
		return nil
	}
	var err error
	r.Stopped, err = s.checkScratch(0)
	return err
}

func writtenSizes(p *program) (outputSizes, error) {
	var stdout, stderr syscall.Stat_t
	if err := errors.Join(syscall.Fstat(p.stdout, &stdout), syscall.Fstat(p.stderr, &stderr)); err != nil {
		return outputSizes{}, fmt.Errorf("measure the program's output: %w", err)
	}
	return outputSizes{stdout.Size, stderr.Size}, nil
}
