package runner

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"time"

	"golang.org/x/sys/unix"
)

// The supervisor, the process that watches a program, polls the program's resource use periodically. A
// fork bomb starves the supervisor: each poll gets slower while the processes multiply. So when the
// number of tasks (processes and threads) grows quickly, the supervisor first pauses the program with
// a single SIGSTOP, which no forked child escapes, and then counts its tasks.

// maxNewTasks is the number of tasks that may appear between two polls without the program being
// paused. A multithreaded runtime exceeds it at startup, and is paused for the duration of one poll.
const maxNewTasks = 1

// taskCounter reads the total number of tasks (processes and threads) on the machine from /proc/loadavg. That takes
// constant time, however many tasks there are.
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

// parseTasks returns the number of tasks on the machine, given the line in /proc/loadavg. It is the number after the
// slash: 80 in "0.20 0.18 0.12 1/80 11206".
func parseTasks(line []byte) (int, error) {
	fields := bytes.Fields(line)
	if len(fields) < 4 {
		return 0, fmt.Errorf("count the machine's tasks: the line is %q", line)
	}
	_, tasks, _ := bytes.Cut(fields[3], []byte("/"))
	return strconv.Atoi(string(tasks))
}

// pauseIfForking pauses the program if the number of tasks on the machine has grown by more than
// maxNewTasks.
func (s *supervisor) pauseIfForking(p *program) error {
	tasks, err := s.taskCounter.count()
	if err != nil {
		return err
	}
	p.forking = tasks-p.tasksBefore > maxNewTasks
	if p.forking {
		s.pause(p)
	}
	return nil
}

// pauseIfMany pauses a program that is found to have more than fewProcesses. The number of tasks on the machine does
// not reveal every fork bomb: other tasks may end at the same time, or the bomb may begin during a poll.
func (s *supervisor) pauseIfMany(p *program, processes int) {
	if processes > fewProcesses && !p.paused {
		s.pause(p)
	}
}

// pause stops all processes of the program.
func (s *supervisor) pause(p *program) {
	p.paused = true
	s.signalAll(p, unix.SIGSTOP)
}

// resume continues a paused program that was found to be within its limits.
func (s *supervisor) resume(p *program) error {
	tasks, err := s.taskCounter.count()
	if err != nil {
		return err
	}
	p.paused, p.tasksBefore = false, tasks
	s.signalAll(p, unix.SIGCONT)
	return nil
}

// fewProcesses is the number of processes that a program may have before it gets a lower priority and is paused for
// every poll. It is enough for a compiler and its subprocesses.
const fewProcesses = 4

const maxNice = 19 // the lowest priority

// lowerPriority lowers the priority of a program with many processes, so that the kernel schedules the
// supervisor ahead of them.
func (p *program) lowerPriority(processes int) {
	if processes <= fewProcesses || p.priorityLowered || p.reaped {
		return
	}
	p.priorityLowered = true
	_ = unix.Setpriority(unix.PRIO_PGRP, p.pid, maxNice) // fails with ESRCH if the group no longer exists
}

// signalAll signals all processes of the program. At LevelFull it signals the whole PID namespace. At
// other levels it signals the process group, which no process can leave at LevelRestricted. It ignores
// ESRCH, which means that no process is left.
func (s *supervisor) signalAll(p *program, sig unix.Signal) {
	if s.config.Level == LevelFull {
		_ = unix.Kill(-1, sig)
	} else if !p.reaped { // once the main process has been reaped, its pid may belong to another process
		_ = unix.Kill(-p.pid, sig)
	}
}

// reduceLatency shortens the time slice of the calling thread, so that the scheduler runs the thread
// as soon as it wakes. Child processes do not inherit the setting. Kernels before Linux 6.12 do not
// need the setting and ignore it.
func reduceLatency() {
	priority, err := unix.Getpriority(unix.PRIO_PROCESS, 0)
	if err != nil {
		return
	}
	_ = unix.SchedSetAttr(0, &unix.SchedAttr{
		Size: unix.SizeofSchedAttr, Policy: unix.SCHED_NORMAL, Flags: unix.SCHED_FLAG_RESET_ON_FORK,
		Nice:    int32(20 - priority), // keep the nice value; getpriority returns 20 minus it
		Runtime: uint64(shortSlice.Nanoseconds()),
	}, 0)
}

// shortSlice is the scheduler time slice that reduceLatency requests.
const shortSlice = 100 * time.Microsecond
