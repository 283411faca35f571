package runner

import (
	"cmp"
	"time"
)

const (
	kibibyte = 1 << 10
	mebibyte = 1 << 20
)

// Limits bound one run. A zero field means the default of DefaultLimits.
type Limits struct {
	CPU       time.Duration // user and system time of all processes together
	Wall      time.Duration // from start to the end of the last process; 0 means WallFor(CPU)
	Patience  time.Duration // wall limit of a first attempt, which is then retried alone; 0 means Wall
	Memory    int64         // bytes of resident memory of all processes together
	Stdout    int64         // bytes that may be written to each of stdout and stderr; more ends the run
	Stderr    int64         // bytes that are kept from the end of stderr
	Scratch   int64         // bytes that may be written to each of: the working folder, /tmp, Spec.Write
	Processes int           // processes and threads alive at once
}

// defaultCPU is far above what a correct program needs: a JVM on a slow machine takes 0.27 s for the
// longest trace. It must not be lowered, because programs that passed with an earlier release of
// isrgrade could then lose points.
const defaultCPU = 5 * time.Second

// WallFor returns the wall-clock limit for a CPU limit, a backstop against programs that block
// forever. It is wide enough that a program on a busy machine reaches its CPU limit first.
func WallFor(cpu time.Duration) time.Duration { return max(10*cpu, 10*time.Second) }

// PatienceFor returns a value for Limits.Patience that suits a user who is waiting for the result. A
// program that is computing rather than blocked reaches its CPU limit before this time has passed,
// unless the machine is busy.
func PatienceFor(cpu time.Duration) time.Duration { return max(cpu+cpu/2, 5*time.Second) }

// firstTime returns the limits for the first attempt of a run.
func (l Limits) firstTime() Limits {
	if l.Patience > 0 {
		l.Wall = min(l.Patience, l.withDefaults().Wall)
	}
	return l
}

// DefaultLimits returns the default limits. They are generous for a program that answers a trace in
// milliseconds, yet low enough to grade a whole class in a day even if all its programs are broken.
func DefaultLimits() Limits {
	return Limits{
		CPU:       defaultCPU,
		Wall:      WallFor(defaultCPU),
		Memory:    512 * mebibyte, // an idle JVM uses 40 MiB, Node 45 MiB and Python 14 MiB
		Stdout:    16 * mebibyte,  // a thousand times the longest expected output
		Stderr:    64 * kibibyte,  // enough for a long stack trace
		Scratch:   64 * mebibyte,  // no exercise requires writing files
		Processes: 128,            // Node runs 11 threads; a JVM about 25 on two cores, or more
	}
}

func (l Limits) withDefaults() Limits {
	d := DefaultLimits()
	cpu := cmp.Or(l.CPU, d.CPU)
	return Limits{
		CPU:       cpu,
		Wall:      cmp.Or(l.Wall, WallFor(cpu)),
		Patience:  l.Patience,
		Memory:    cmp.Or(l.Memory, d.Memory),
		Stdout:    cmp.Or(l.Stdout, d.Stdout),
		Stderr:    cmp.Or(l.Stderr, d.Stderr),
		Scratch:   cmp.Or(l.Scratch, d.Scratch),
		Processes: cmp.Or(l.Processes, d.Processes),
	}
}

// fileSize returns the value for RLIMIT_FSIZE, which applies to output files and temporary files
// alike. The value is large enough for both, so that the kernel does not stop a program before it has
// reached Limits.Stdout or Limits.Scratch, and the right limit is reported.
func (l Limits) fileSize() int64 {
	return max(l.Stdout+1, l.Scratch)
}
