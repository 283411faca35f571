package runner

import (
	"errors"
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
)

// forbiddenRoots lists the folders that a Spec may not name, because access to them would expose the whole
// machine or other programs.
var forbiddenRoots = []string{"/", "/dev", "/proc", "/sys"}

func (s Spec) validate() error {
	if len(s.Argv) == 0 {
		return errors.New("the command to run is empty")
	}
	if s.Dir != "" && runtime.GOOS != "windows" {
		return errors.New("a working directory can be given on Windows only")
	}
	for _, path := range append(append([]string{s.Argv[0]}, s.Read...), s.Write...) {
		if !filepath.IsAbs(path) {
			return fmt.Errorf("path %q of the program to run is not absolute", path)
		}
	}
	for _, path := range append(slices.Clone(s.Read), s.Write...) {
		if slices.Contains(forbiddenRoots, filepath.Clean(path)) {
			return fmt.Errorf("a program cannot be given all of %s; name the folders below that it needs", path)
		}
	}
	for _, variable := range s.Env {
		if name, _, ok := strings.Cut(variable, "="); !ok || name == "" {
			return fmt.Errorf("environment entry %q is not NAME=value", variable)
		}
	}
	return nil
}

func (s Spec) clone() Spec {
	s.Argv, s.Env = slices.Clone(s.Argv), slices.Clone(s.Env)
	s.Read, s.Write = slices.Clone(s.Read), slices.Clone(s.Write)
	return s
}

// errInternal is the Windows error ERROR_INTERNAL_ERROR. Under Wine, about one in 1,500 attempts to start a process
// fails with it.
const errInternal = syscall.Errno(1359)

// shortages are the temporary errors from starting a process that are not the program's fault: too few processes,
// memory or file descriptors, and Wine's sporadic internal error.
var shortages = []error{syscall.EAGAIN, syscall.ENOMEM, syscall.EMFILE, syscall.ENFILE, errInternal}

// startFailed wraps an error from starting command. The result is a *StartError unless the machine was
// short of resources, which is not the command's fault.
func startFailed(command string, err error) error {
	if isShortage(err) {
		return fmt.Errorf("the machine is short of processes, memory or descriptors: start %s: %w", command, err)
	}
	return &StartError{Command: command, Err: err}
}

func isShortage(err error) bool {
	return slices.ContainsFunc(shortages, func(shortage error) bool { return errors.Is(err, shortage) })
}

// errNotStarted reports that the supervisor, the process that manages a sandbox, died during setup,
// perhaps because its Go runtime could not get threads or memory.
var errNotStarted = errors.New("start a sandbox supervisor")

// isTransient reports whether a run failed to start for a reason that may soon pass.
func isTransient(err error) bool { return isShortage(err) || errors.Is(err, errNotStarted) }

// StartError reports that the command could not be started: it is missing, not executable, or
// not a program.
type StartError struct {
	Command string
	Err     error
}

func (e *StartError) Error() string { return fmt.Sprintf("start %s: %v", e.Command, e.Err) }

func (e *StartError) Unwrap() error { return e.Err }
