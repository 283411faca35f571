package runner

import (
	"cmp"
	"time"
)

const (
	kibibyte = 1 << 10
	mebibyte = 1 << 20
)

// Limits bound one run of a program. A field that is zero takes its value from [DefaultLimits], unless
// its comment says otherwise.
type Limits struct {
	// CPU limits the user and system time of all the program's processes together.
	CPU time.Duration
	// Wall limits the wall-clock time from the start of the program to the end of its last process. If
	// Wall is 0, the limit is WallFor(CPU).
	Wall time.Duration
	// Patience is an optional, shorter wall-clock limit for the first attempt of a run. A program may
	// reach it only because parallel runs kept the machine busy. The runner therefore repeats such a run
	// with the full Wall limit, while the runners that share its [Gate] run nothing. If Patience is 0,
	// the first attempt already gets the full Wall limit.
	Patience time.Duration
	// Lines, if not 0, is the number of lines that the program is expected to print. A program that has
	// printed them, and then neither prints nor exits for a few seconds, is stopped as if it had reached
	// Wall. It might still have exited in time, so do not set Lines for a grade.
	Lines int `json:"-"`
	// Linger is how long a program may keep running, without further output, after it has printed the number of lines
	// in Lines. If Linger is 0, that time is 40% of CPU, and at least one second. If Linger is set
	// without Lines, it counts from the start of the run. Unlike a run that reaches Wall, such a run is not repeated.
	Linger time.Duration `json:"-"`
	// Memory limits the resident memory of all the program's processes together, in bytes.
	Memory int64
	// Stdout is the number of bytes that the program may write to standard output. The same limit
	// applies separately to standard error. A program that writes more is stopped.
	Stdout int64
	// Stderr is the number of bytes of standard error that the Outcome keeps. If the program writes
	// more, only the end is kept.
	Stderr int64
	// Scratch is the number of bytes that the program may write to files. The limit applies separately
	// to its temporary working folder, to /tmp, and to the folders in Spec.Write.
	Scratch int64
	// Processes limits the number of processes and threads that exist at the same time.
	Processes int
}

// defaultCPU is far above what a correct program needs: a JVM on a slow machine takes 0.27 s for the
// longest trace. It must not be lowered, because programs that passed with an earlier release of
// isrgrade could then lose points.
const defaultCPU = 5 * time.Second

// WallFor returns the wall-clock limit that goes with a CPU limit. The wall-clock limit stops programs
// that block forever and so use no CPU time. It is long enough that a program that is computing reaches
// its CPU limit first, even on a busy machine.
func WallFor(cpu time.Duration) time.Duration { return max(10*cpu, 10*time.Second) }

// PatienceFor returns a value for Limits.Patience that suits a user who is waiting for the result. A
// program that is computing rather than blocked reaches its CPU limit before this time has passed,
// unless the machine is busy.
func PatienceFor(cpu time.Duration) time.Duration { return max(cpu+cpu/2, 5*time.Second) }

// firstAttempt returns the limits for the first attempt of a run, in which Wall is shortened to Patience if
// that field is set.
func (l Limits) firstAttempt() Limits {
	if l.Patience > 0 {
		l.Wall = min(l.Patience, l.withDefaults().Wall)
	}
	return l
}

// DefaultLimits returns the default limits. They are far above what a correct program needs, since it
// processes a trace in milliseconds. They are still low enough that a whole class can be graded in a day
// even if every program runs until it is stopped.
func DefaultLimits() Limits {
	return Limits{
		CPU:     defaultCPU,
		Wall:    WallFor(defaultCPU),
		Memory:  512 * mebibyte, // an idle JVM uses 40 MiB, Node 45 MiB and Python 14 MiB
		Stdout:  16 * mebibyte,  // a thousand times the longest expected output
		Stderr:  64 * kibibyte,  // enough for a long stack trace
		Scratch: 64 * mebibyte,  // no exercise requires writing files
		// Node runs 11 threads. A JVM runs about 25 on two cores, and more on a larger machine.
		Processes: 128,
	}
}

func (l Limits) withDefaults() Limits {
	d := DefaultLimits()
	l.CPU = cmp.Or(l.CPU, d.CPU)
	l.Wall = cmp.Or(l.Wall, WallFor(l.CPU))
	l.Memory = cmp.Or(l.Memory, d.Memory)
	l.Stdout = cmp.Or(l.Stdout, d.Stdout)
	l.Stderr = cmp.Or(l.Stderr, d.Stderr)
	l.Scratch = cmp.Or(l.Scratch, d.Scratch)
	l.Processes = cmp.Or(l.Processes, d.Processes)
	return l
}

// fileSize returns the value for RLIMIT_FSIZE, the kernel's limit on the size of any one file. That
// limit covers both the files that capture stdout and stderr and the program's temporary files. The
// value is large enough for both kinds. Otherwise the kernel could stop a program before it has reached
// Limits.Stdout or Limits.Scratch, and the runner would report the wrong limit.
func (l Limits) fileSize() int64 {
	return max(l.Stdout+1, l.Scratch)
}
