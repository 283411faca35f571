package runner

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"time"

	"golang.org/x/sys/unix"
)

// A fork bomb starves the supervisor: each poll gets slower while the processes multiply. So a
// program whose task count grows quickly is first stopped, with one signal that no fork
// escapes, and then counted.

// maxNewTasks is the growth between polls that does not stop the program. A threaded runtime
// exceeds it at startup, and is stopped for one poll.
const maxNewTasks = 1

// taskCounter reads the machine's number of processes and threads in constant time.
type taskCounter struct{ file *os.File }

func newTaskCounter() (taskCounter, error) {
	file, err := os.Open("/proc/loadavg")
	if err != nil {
		return taskCounter{}, fmt.Errorf("count the machine's tasks: %w", err)
	}
	return taskCounter{file}, nil
}

func (c taskCounter) count() (int, error) {
	var text [128]byte
	n, _ := c.file.ReadAt(text[:], 0)
	return parseTasks(text[:n])
}

// parseTasks parses the number after the slash in /proc/loadavg, as in "0.20 0.18 0.12 1/80
// 11206".
func parseTasks(line []byte) (int, error) {
	fields := bytes.Fields(line)
	if len(fields) < 4 {
		return 0, fmt.Errorf("count the machine's tasks: the line is %q", line)
	}
	_, tasks, _ := bytes.Cut(fields[3], []byte("/"))
	return strconv.Atoi(string(tasks))
}

// pauseIfForking stops the program if the machine's task count has grown since the last poll.
func (s *supervisor) pauseIfForking(p *program) error {
	tasks, err := s.tasks.count()
	p.grows = false
	if err != nil || tasks-p.tasksBefore <= maxNewTasks || p.reaped {
		return err
	}
	p.stopped = true
	s.signalAll(p, unix.SIGSTOP)
	return nil
}

// resume continues a stopped program that is within its limits.
func (s *supervisor) resume(p *program) error {
	tasks, err := s.tasks.count()
	if err != nil {
		return err
	}
	p.stopped, p.grows, p.tasksBefore = false, true, tasks
	s.signalAll(p, unix.SIGCONT)
	return nil
}

// fewProcesses is enough for a compiler and its subprocesses.
const fewProcesses = 4

// slowDown lowers the priority of a program with many processes, so that the supervisor runs
// first.
func (s *supervisor) slowDown(p *program, processes int) error {
	if processes <= fewProcesses || p.slowed || p.reaped {
		return nil
	}
	p.slowed = true
	return s.monitor.do(func() error {
		_ = unix.Setpriority(unix.PRIO_PGRP, p.pid, 19) // ESRCH: it is gone
		return nil
	})
}

// signalAll signals all processes of the program: the whole PID namespace at LevelFull, and
// otherwise the process group, which none can leave at LevelRestricted. It ignores ESRCH, which
// means that none is left.
func (s *supervisor) signalAll(p *program, sig unix.Signal) {
	if s.config.Level == LevelFull {
		_ = unix.Kill(-1, sig)
	} else if !p.reaped { // otherwise the pid may have been reused
		_ = unix.Kill(-p.pid, sig)
	}
}

// reduceLatency shortens the time slice of this thread, so that it runs as soon as it
// wakes. Programs do not inherit this. Kernels before Linux 6.12 do not need the setting and
// ignore it.
func reduceLatency() {
	priority, err := unix.Getpriority(unix.PRIO_PROCESS, 0)
	if err != nil {
		return
	}
	_ = unix.SchedSetAttr(0, &unix.SchedAttr{
		Size: unix.SizeofSchedAttr, Policy: unix.SCHED_NORMAL, Flags: unix.SCHED_FLAG_RESET_ON_FORK,
		Nice:    int32(20 - priority), // unchanged: getpriority returns 1 to 40
		Runtime: uint64(shortSlice.Nanoseconds()),
	}, 0)
}

const shortSlice = 100 * time.Microsecond
