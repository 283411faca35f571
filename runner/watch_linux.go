package runner

import (
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"isrgrade/runner/internal/processtree"
	"isrgrade/runner/internal/tempfolder"
)

const (
	// firstPollAfter is the delay before the first poll, a check of the program's resource use against
	// the limits. Most programs finish sooner and are never polled.
	firstPollAfter = 4 * time.Millisecond
	// nextPollAfter is the usual pause between two checks of the program's resource use. It bounds how far a program
	// can exceed a limit before that is noticed.
	nextPollAfter = 10 * time.Millisecond
	// forkingPollAfter is the shorter pause that applies while the program is starting many processes.
	forkingPollAfter = 2 * time.Millisecond
	// pollPauseFactor is the minimum pause after a poll, as a multiple of the poll's CPU time. When
	// there are many processes to read, it keeps polling from taking the CPU away from the program.
	pollPauseFactor = 20
)

// maxScratchEntries limits the number of files and folders in a program's scratch folder, its
// temporary working directory. Even an empty file takes up space on disk.
const maxScratchEntries = 16384

// watch returns when the program has ended or has exceeded a limit. The supervisor, the parent process of
// the program, polls its resource use meanwhile.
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
		if p.report.Stopped != withinLimits || p.reaped || err != nil {
			return err
		}
		after, err := cpuTime(syscall.RUSAGE_SELF)
		if err != nil {
			return err
		}
		poll = time.Now().Add(max(nextPollAfter, pollPauseFactor*(after-before)))
		if p.forking {
			poll = time.Now().Add(forkingPollAfter)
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
		return withinLimits, err
	}
	ending, err := s.checkLimits(p)
	if ending == withinLimits && err == nil && p.paused {
		err = s.resume(p)
	}
	return ending, err
}

// checkLimits returns the first limit that the program has exceeded, or withinLimits if there is none.
func (s *supervisor) checkLimits(p *program) (Ending, error) {
	if err := s.reap(p, unix.WNOHANG); err != nil && !errors.Is(err, unix.ECHILD) {
		return withinLimits, err
	}
	written, err := writtenSizes(p)
	if err != nil {
		return withinLimits, err
	}
	usage, err := s.measureProcesses(p)
	if err != nil {
		return withinLimits, err
	}
	limits := s.config.Limits
	switch {
	case written.longest() > limits.Stdout:
		return OutputLimit, nil
	case usage.Tasks > limits.Processes: // checked before memory, so that a fork bomb is not reported as MemoryLimit
		return ProcessLimit, nil
	}
	p.lowerPriority(len(usage.PIDs))
	held := s.heldResources(usage.PIDs)
	p.report.PeakRSS = max(p.report.PeakRSS, usage.RSS+held.BufferBytes)
	switch {
	// A process that hides its descriptors cannot be measured, so it is treated as being over the limit.
	case p.report.PeakRSS > limits.Memory, held.Unmeasurable:
		return MemoryLimit, nil
	case p.report.CPU > limits.CPU:
		return CPULimit, nil
	case !p.reaped && p.hangsAfterOutput(limits, written.stdout):
		p.report.Waited = p.delays.sum
		return WallLimit, nil
	}
	if ending, err := s.checkScratch(held.UnlinkedBytes); ending != withinLimits || err != nil {
		return ending, err
	}
	return s.checkBuild(held.UnlinkedBytes)
}

// measureProcesses returns the resource use of the program's running processes, with its files on tmpfs counted as memory.
// It also updates, in p, the CPU time used and the time spent waiting for a CPU.
func (s *supervisor) measureProcesses(p *program) (processtree.Usage, error) {
	reapedCPU, err := cpuTime(syscall.RUSAGE_CHILDREN)
	if err != nil {
		return processtree.Usage{}, err
	}
	usage, err := s.processUsage(p)
	if err != nil {
		return processtree.Usage{}, err
	}
	p.report.CPU = usage.CPU + reapedCPU - p.cpuBefore
	tmpfsBytes, err := s.tmpfsBytes()
	if err != nil {
		return processtree.Usage{}, err
	}
	usage.RSS += tmpfsBytes
	p.pollDelays(usage.PIDs)
	return usage, nil
}

// processUsage measures the supervisor's descendants. At LevelFull it scans the whole process table, which is cheap
// because the table lists only the sandbox's processes.
func (s *supervisor) processUsage(p *program) (processtree.Usage, error) {
	progress := func(processes int) { s.pauseIfMany(p, processes) }
	if s.config.Level == LevelFull {
		return processtree.MeasureByScan(os.Getpid(), progress)
	}
	return processtree.Measure(os.Getpid(), progress)
}

// checkScratch returns ScratchLimit if the program has used up the space in its temporary (scratch) folders. At
// LevelFull, the strongest confinement, each folder is a tmpfs of limited size, so checkScratch asks whether one is
// full. At other levels it measures the folder on disk, which is usually empty, and adds unlinked, the size in bytes of
// the deleted files that are still open.
func (s *supervisor) checkScratch(unlinked int64) (Ending, error) {
	if s.config.Level != LevelFull {
		used, err := diskUsage(maxScratchEntries, s.config.Scratch)
		used.Bytes += unlinked
		if err == nil && (used.Bytes > s.config.Limits.Scratch || used.Entries > maxScratchEntries) {
			return ScratchLimit, nil
		}
		return withinLimits, err
	}
	for _, folder := range s.config.Writable {
		_, full, err := tempfolder.FileSystemUsage(folder)
		if err != nil {
			return withinLimits, err
		}
		if full {
			return ScratchLimit, nil
		}
	}
	return withinLimits, nil
}

// checkScratchAtEnd checks the scratch space once more after the run. This counts what was written
// after the last poll, so that the outcome does not depend on timing.
func (s *supervisor) checkScratchAtEnd(r *runReport) error {
	if r.Stopped != withinLimits {
		return nil
	}
	return s.monitor.runUnrestricted(func() (err error) {
		r.Stopped, err = s.checkScratch(0) // no process is left to hold a deleted file open
		return err
	})
}

func writtenSizes(p *program) (outputSizes, error) {
	var stdout, stderr syscall.Stat_t
	if err := errors.Join(syscall.Fstat(p.stdout, &stdout), syscall.Fstat(p.stderr, &stderr)); err != nil {
		return outputSizes{}, fmt.Errorf("measure the program's output: %w", err)
	}
	return outputSizes{stdout.Size, stderr.Size}, nil
}
