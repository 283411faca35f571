package runner

import (
	"errors"
	"fmt"
	"io"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"isrgrade/runner/internal/restrict"
	"isrgrade/runner/internal/tempfolder"
)

// supervisor is the main loop of the process that manages a sandbox. It starts programs one at a time
// and watches each until it ends. It runs on the thread that has dropped its privileges, so that the
// programs inherit the restrictions. It leaves the polling and the killing to the [monitor].
type supervisor struct {
	config          sandboxConfig
	monitor         *monitor
	argv            []string
	env             []string
	scratchSnapshot tempfolder.Snapshot // detects changes to the temporary folders
	buildFolders    buildFolders
	pidCounter      pidCounter
	taskCounter     taskCounter
	// setpgidKey is the secret value without which setpgid fails; see restrict.Rules.SetpgidKey.
	setpgidKey uint64
}

func newSupervisor(config sandboxConfig, m *monitor, pids pidCounter) (*supervisor, error) {
	snapshot, err := tempfolder.NewSnapshot(config.Writable)
	if err != nil {
		return nil, err
	}
	s := &supervisor{
		config: config, monitor: m, argv: config.Spec.Argv, env: environment(config.Spec, config.Scratch),
		scratchSnapshot: snapshot, buildFolders: newBuildFolders(config), pidCounter: pids,
	}
	if s.taskCounter, err = newTaskCounter(); err != nil {
		return nil, err
	}
	if config.Level == LevelRestricted {
		s.setpgidKey, err = restrict.NewSetpgidKey()
	}
	return s, err
}

// errAbandoned reports that the grader has exited or canceled the run.
var errAbandoned = errors.New("run abandoned")

func (s *supervisor) serve() error {
	for {
		files, times, err := receiveRequest(supervisorSocket)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		s.config.Limits.CPU, s.config.Limits.Wall, s.config.Limits.Lines = times.CPU, times.Wall, int(times.Lines)
		s.config.Limits.Linger = times.Linger
		answer, err := s.handleRequest(files)
		if err != nil {
			return err
		}
		if err := sendReply(supervisorSocket, answer); err != nil {
			return err
		}
	}
}

// handleRequest runs the program with the descriptors in files (stdin, stdout and stderr), and returns the
// reply to the grader.
func (s *supervisor) handleRequest(files []int) (reply, error) {
	defer closeFiles(files)
	r, err := s.run(files)
	var errno syscall.Errno
	var start *StartError
	if errors.As(err, &start) && errors.As(start.Err, &errno) {
		return reply{StartErrno: errno}, nil
	}
	if err != nil {
		return reply{}, err
	}
	if err := s.checkBuildAtEnd(&r); err != nil {
		return reply{}, err
	}
	if s.scratchSnapshot.IsUnchanged() {
		return reply{Report: r}, nil
	}
	err = s.checkScratchAtEnd(&r)
	return reply{Report: r, ScratchChanged: true}, err
}

func closeFiles(files []int) {
	for _, file := range files {
		_ = unix.Close(file)
	}
}

// run runs the program once, and returns when none of its processes is left.
func (s *supervisor) run(files []int) (runReport, error) {
	p, err := s.start(files)
	if err != nil {
		return runReport{}, err
	}
	defer unix.Close(p.pidfd)
	if err := s.finish(p); err != nil {
		return runReport{}, err
	}
	if err := s.pidCounter.reset(p.pid, s.monitor); err != nil {
		return runReport{}, err
	}
	p.report.Wall = time.Since(p.started)
	after, err := cpuTime(syscall.RUSAGE_CHILDREN)
	p.report.CPU = after - p.cpuBefore
	return p.report, err
}

// finish returns when no process of the program is left. Most programs end before their first poll. Any other is
// paused and handed to the monitor, whose first poll resumes it.
func (s *supervisor) finish(p *program) error {
	_, awaitErr := s.await(p, p.started.Add(min(firstPollAfter, s.config.Limits.Wall)))
	s.pause(p)
	if errors.Is(s.reapEnded(p), unix.ECHILD) {
		return awaitErr
	}
	return s.monitor.runUnrestricted(func() error {
		err := s.watch(p)
		if err == nil && p.report.Stopped != withinLimits {
			err = s.sendPreliminaryReply(p)
		}
		return errors.Join(err, s.killAndReap(p))
	})
}

// sendPreliminaryReply tells the grader, in a preliminary reply, which limit the program has exceeded. The
// reply is sent before the program is killed, because a fork bomb may crash the supervisor before it
// can send the final reply.
func (s *supervisor) sendPreliminaryReply(p *program) error {
	p.report.Wall = time.Since(p.started)
	r := reply{Report: p.report, Preliminary: true}
	if s.config.Level != LevelFull {
		r.Group = p.pid
	}
	return sendReply(supervisorSocket, r)
}

// program is the supervisor's state for the run in progress.
type program struct {
	pid, pidfd     int
	stdout, stderr int
	started        time.Time
	cpuBefore      time.Duration // the CPU time of the supervisor's earlier runs, which is subtracted from its total
	reaped         bool          // the main process has exited and was waited for
	delays         delayTracker
	lingering      lingerDetector // detects a program that has printed its output but does not exit
	// tasksBefore is the number of processes and threads on the machine when the program was started or
	// last resumed.
	tasksBefore     int
	paused          bool // the program is paused with SIGSTOP, so that its processes can be counted
	forking         bool // the last poll found that new processes or threads had appeared
	priorityLowered bool // the program's scheduling priority has been lowered; see lowerPriority
	report          runReport
}

func (s *supervisor) start(files []int) (*program, error) {
	before, err := cpuTime(syscall.RUSAGE_CHILDREN)
	if err != nil {
		return nil, err
	}
	if err := s.recordBuildUsage(); err != nil {
		return nil, err
	}
	tasks, err := s.taskCounter.count()
	if err != nil {
		return nil, err
	}
	p := &program{pidfd: -1, stdout: files[1], stderr: files[2], started: time.Now(), cpuBefore: before, tasksBefore: tasks}
	pid, err := syscall.ForkExec(s.argv[0], s.argv, &syscall.ProcAttr{
		Dir: s.config.Scratch, Env: s.env,
		Files: []uintptr{uintptr(files[0]), uintptr(files[1]), uintptr(files[2])},
		Sys:   s.attributes(&p.pidfd),
	})
	if err != nil {
		return nil, &StartError{Command: s.argv[0], Err: err}
	}
	p.pid = pid
	if p.pidfd < 0 {
		s.pause(p)
		killErr := s.monitor.runUnrestricted(func() error { return s.killAndReap(p) })
		return nil, errors.Join(errors.New("the kernel has no pidfd; Linux 5.4 or newer is needed"), killErr)
	}
	return p, nil
}

// attributes returns the process attributes with which a program is started. They put the program in a new process
// group, normally by giving it a new session. At LevelRestricted, the seccomp filter denies setsid, so the group is
// created by setpgid with the secret value that the filter accepts; see restrict.Rules.SetpgidKey.
func (s *supervisor) attributes(pidfd *int) *syscall.SysProcAttr {
	attributes := &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, PidFD: pidfd}
	if s.config.Level == LevelRestricted {
		attributes.Setpgid, attributes.Pgid = true, int(s.setpgidKey)
	} else {
		attributes.Setsid = true
	}
	return attributes
}

// cpuTime returns the CPU time of the supervisor (RUSAGE_SELF) or of the processes that it has
// reaped (RUSAGE_CHILDREN).
func cpuTime(who int) (time.Duration, error) {
	var usage syscall.Rusage
	if err := syscall.Getrusage(who, &usage); err != nil {
		return 0, fmt.Errorf("read the CPU time: %w", err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano()), nil
}
