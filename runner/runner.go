// Package runner runs an untrusted program, such as a student's or a compiler, once on one
// input in a sandbox and reports the outcome. It does not interpret the program's output.
//
// Invariants:
//   - Nothing of a program survives its run: no process, file, mount or memory.
//   - No limit is silently absent: either it is in force, or Open fails.
//   - An error from Run is never the program's fault. Whatever the program does is an
//     Outcome.
package runner

import (
	"context"
	"os"
	"time"
)

// Spec describes what to run. The same Spec may be run many times.
type Spec struct {
	// Argv is the command; Argv[0] is an absolute path.
	Argv []string
	// Env holds "NAME=value" entries that are added to the fixed environment that every program gets.
	// An entry replaces a fixed variable of the same name.
	Env []string
	// Read lists the absolute paths of files and folders that the program may read and execute in
	// addition to the system folders, such as the program's own folder and its interpreter.
	Read []string
	// Write lists the absolute paths of folders that the program may also write to. Only compilers are
	// given any. A student's program writes to its scratch folder, the empty temporary folder in which
	// every run starts.
	Write []string
	// Secret marks a run whose input, such as a hidden case, must not leak to other runs. Runs with
	// and without Secret never share a sandbox or its folders.
	Secret bool
	// Dir, if not empty, is the working directory in place of the scratch folder. It is allowed only
	// on Windows. On other systems, a caller can use a shell that changes the directory and then execs
	// the command.
	Dir string
	// Stdin, if not nil, is the standard input in place of the bytes given to Run. With a
	// socket, the caller can talk to the program while it runs. Such a run is never repeated. It may
	// be sent secret inputs at any time, so it shares its sandbox with no later run.
	Stdin *os.File `json:"-"`
}

// Outcome is what one run did.
type Outcome struct {
	Ending   Ending
	ExitCode int    // valid when Ending is Exited
	Signal   string // "SIGSEGV", ...; set when Ending is Signaled
	Wall     time.Duration
	CPU      time.Duration // user and system time of all processes of the run
	// Waited is how long a run that hit Limits.Wall spent waiting for a CPU; 0 if unknown.
	Waited time.Duration
	// Lingered is set if the program was stopped before the wall-clock limit, because of Limits.Lines or Limits.Linger.
	// Ending is then WallLimit.
	Lingered bool
	PeakRSS  int64  // bytes, all its processes together; 0 when it could not be measured
	Stdout   []byte // at most Limits.Stdout bytes
	Stderr   []byte // at most Limits.Stderr bytes, the end of what was written
	// StdoutBytes and StderrBytes count all bytes written before the run ended, including those that
	// were not kept in Stdout and Stderr.
	StdoutBytes int64
	StderrBytes int64
}

// Runner runs programs one after the other. It is used by one goroutine at a
// time; open one for each worker.
type Runner interface {
	// Run starts the program that spec describes, with input on its standard input, and waits until
	// all its processes are gone. If ctx is done first, Run kills them and returns the context's
	// error.
	Run(ctx context.Context, spec Spec, input []byte, limits Limits) (Outcome, error)
	// Confinement describes the sandbox of the programs that Run starts.
	Confinement() Confinement
	// Close stops the runner and removes the processes and folders that it created.
	Close() error
}
