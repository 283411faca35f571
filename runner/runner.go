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
	// Env holds "NAME=value" additions to the fixed environment; one of the
	// same name replaces the fixed one.
	Env []string
	// Read lists absolute paths (files or folders) that the program may read
	// and execute besides the system's own: its folder, its interpreter.
	Read []string
	// Write lists absolute paths (folders) that the program may also write.
	// Only compilers get any; a student's program has its scratch folder.
	Write []string
	// Secret marks input that runs without Secret must learn nothing about. The two kinds never
	// share a supervisor or its folders.
	Secret bool
	// Dir is the working directory in place of the scratch folder. It is for Windows
	// only, which has no shell that could change the directory and become the command.
	Dir string
	// Stdin, if not nil, is the standard input in place of the bytes given to Run. With a
	// socket, the caller can talk to the program while it runs. Such a run is never repeated.
	Stdin *os.File `json:"-"`
}

// Outcome is what one run did.
type Outcome struct {
	Ending   Ending
	ExitCode int    // valid when Ending is Exited
	Signal   string // "SIGSEGV", ...; set when Ending is Signaled
	Wall     time.Duration
	CPU      time.Duration // user + system of all its processes
	// Waited is how long a run that hit Limits.Wall spent waiting for a CPU; 0 if unknown.
	Waited  time.Duration
	PeakRSS int64  // bytes, all its processes together; 0 when it could not be measured
	Stdout  []byte // at most Limits.Stdout bytes
	Stderr  []byte // at most Limits.Stderr bytes, the end of what was written
	// StdoutBytes and StderrBytes count what was written, kept or not, up to
	// the point where the run was ended.
	StdoutBytes int64
	StderrBytes int64
}

// Runner runs programs one after the other. It is used by one goroutine at a
// time; open one for each worker.
type Runner interface {
	// Run starts spec with input on its standard input and waits until every
	// process of it is gone. When ctx ends first, all are killed and the
	// context's error is returned.
	Run(ctx context.Context, spec Spec, input []byte, limits Limits) (Outcome, error)
	// Confinement describes the sandbox of the programs that Run starts.
	Confinement() Confinement
	// Close ends the runner and removes all that it made.
	Close() error
}
