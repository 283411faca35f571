//go:build unix

package runner

import (
	"context"
	"os"
	"os/exec"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// supervise starts the program in the temporary folder scratch, waits for its end, and kills what is left of
// its process group.
func (p *plainRunner) supervise(ctx context.Context, spec Spec, scratch string, files stdio, limits Limits) (runReport, error) {
	argv, limited := spec.Argv, p.confinement.Level == LevelLimits
	if limited {
		argv = shellLimits(argv, limits)
	}
	cmd := &exec.Cmd{
		Path: argv[0], Args: argv, Env: environment(spec, scratch), Dir: scratch,
		Stdin: files.stdin, Stdout: files.stdout, Stderr: files.stderr,
		SysProcAttr: &syscall.SysProcAttr{Setsid: true},
	}
	started := time.Now()
	if err := cmd.Start(); err != nil {
		return runReport{}, startFailed(spec.Argv[0], err)
	}
	exited := make(chan error, 1)
	go func() { exited <- cmd.Wait() }()
	group := newGroupWatch(cmd.Process.Pid)
	stopped, err := waitForEnd(ctx, exited, files.outputs, limits, func() (Ending, error) {
		if !limited {
			return withinLimits, nil
		}
		return group.overLimit(ctx, limits)
	})
	killGroup(cmd.Process.Pid)
	if stopped != withinLimits || err != nil {
		<-exited
	}
	r := runReport{Stopped: stopped, Wall: time.Since(started)}
	r.measure(cmd.ProcessState)
	r.CPU, r.PeakRSS = max(r.CPU, group.totalCPU()), max(r.PeakRSS, group.peakRSS)
	return r, err
}

// killGroup kills a process group. It ignores ESRCH, which means that no process is left, and EPERM,
// which on Darwin means that only zombies are left.
func killGroup(leader int) {
	_ = unix.Kill(-leader, unix.SIGKILL)
}

// measure records the exit status and the resource usage that the kernel reports.
func (r *runReport) measure(state *os.ProcessState) {
	r.Status = state.Sys().(syscall.WaitStatus)
	r.CPU = state.SystemTime() + state.UserTime()
	r.PeakRSS = childPeak(state.SysUsage().(*syscall.Rusage))
}
