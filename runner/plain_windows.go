package runner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"syscall"
	"time"

	"golang.org/x/sys/windows"

	"isrgrade/runner/internal/jobobject"
)

// supervise runs the program in a Job Object, by default in the temporary folder scratch, and afterwards
// kills any of its processes that remain.
func (p *plainRunner) supervise(ctx context.Context, spec Spec, scratch string, files stdio, limits Limits) (runReport, error) {
	limited := p.confinement.Level == LevelLimits
	maxProcesses := 0
	if limited {
		// Windows refuses to start a process beyond the job's maximum. Allow one extra process, so that the runner can
		// see that the program has exceeded Limits.Processes and report it.
		maxProcesses = limits.Processes + 1
	}
	j, err := jobobject.New(maxProcesses)
	if err != nil {
		return runReport{}, fmt.Errorf("create a Job Object: %w", err)
	}
	defer j.Close()
	cmd := &exec.Cmd{
		Path: spec.Argv[0], Args: spec.Argv, Env: environment(spec, scratch), Dir: cmp.Or(spec.Dir, scratch),
		Stdin: files.stdin, Stdout: files.stdout, Stderr: files.stderr,
		// The program starts suspended, so that it cannot create a child before it is in the job. It
		// gets its own process group, so that it does not receive Ctrl+C.
		SysProcAttr: &syscall.SysProcAttr{CreationFlags: windows.CREATE_SUSPENDED | windows.CREATE_NEW_PROCESS_GROUP},
	}
	if err := cmd.Start(); err != nil {
		return runReport{}, startFailed(spec.Argv[0], err)
	}
	if err := j.Adopt(cmd.Process); err != nil {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		return runReport{}, fmt.Errorf("run %s in a Job Object: %w", spec.Argv[0], err)
	}
	return watchJob(ctx, j, cmd, files.outputs, limits, limited)
}

// watchJob enforces the limits on the job, and returns when all its processes are gone.
func watchJob(ctx context.Context, j jobobject.Job, cmd *exec.Cmd, out outputs, limits Limits, limited bool) (r runReport, err error) {
	started := time.Now()
	exited := make(chan error, 1)
	go func() { exited <- cmd.Wait() }()
	r.Stopped, err = waitForEnd(ctx, exited, out, limits, func() (Ending, error) {
		if !limited {
			return withinLimits, nil
		}
		return jobOverLimit(j, &r, limits)
	})
	r.Wall = time.Since(started)
	if killErr := j.Kill(); killErr != nil {
		return r, errors.Join(err, fmt.Errorf("end the program's processes: %w", killErr))
	}
	if r.Stopped != withinLimits || err != nil {
		<-exited
	}
	used, usageErr := j.Accounting()
	r.Status, r.CPU = waitStatus(cmd.ProcessState.ExitCode()), used.CPU()
	return r, errors.Join(err, usageErr)
}

// jobOverLimit returns the limit that the job has exceeded, or withinLimits. It records the peak of memory in r.
func jobOverLimit(j jobobject.Job, r *runReport, limits Limits) (Ending, error) {
	used, err := j.Accounting()
	if err != nil {
		return withinLimits, err
	}
	if int(used.ActiveProcesses) > limits.Processes {
		return ProcessLimit, nil
	}
	resident, err := j.Resident(limits.Processes + 1)
	r.PeakRSS = max(r.PeakRSS, resident)
	switch {
	case resident > limits.Memory:
		return MemoryLimit, nil
	case used.CPU() > limits.CPU:
		return CPULimit, nil
	}
	return withinLimits, err
}
