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
	CPU       time.Duration // user + system, all processes together
	Wall      time.Duration // from start to the end of the last process; 0 means WallFor(CPU)
	Patience  time.Duration // a longer run is repeated alone, up to Wall; 0 means Wall
	Memory    int64         // bytes, resident, all processes together
	Stdout    int64         // bytes written to stdout; one more ends the run. Stderr may be as long
	Stderr    int64         // bytes of stderr kept: the last ones
	Scratch   int64         // bytes that may be written to the scratch folder, to /tmp if there is one, and to the folders of Spec.Write
	Processes int           // processes and threads alive at once
}

// defaultCPU is far above what a correct program needs: a JVM on a slow machine takes 0.27 s
// for the longest trace. Lowering it would take points from programs that passed an earlier
// release.
const defaultCPU = 5 * time.Second

// WallFor returns the wall-clock limit for a CPU limit, a backstop against programs that block
// forever. It is wide enough that a program on a busy machine reaches its CPU limit first.
func WallFor(cpu time.Duration) time.Duration { return max(10*cpu, 10*time.Second) }

// PatienceFor returns Limits.Patience for interactive use. A program that computes reaches its
// CPU limit sooner, unless the machine is busy.
func PatienceFor(cpu time.Duration) time.Duration { return max(cpu+cpu/2, 5*time.Second) }

// firstTime returns the limits for the first attempt of a run.
func (l Limits) firstTime() Limits {
	if l.Patience > 0 {
		l.Wall = min(l.Patience, l.withDefaults().Wall)
	}
	return l
}

// DefaultLimits returns limits that are generous for a program that answers a trace in
// milliseconds, yet let a class of broken programs finish the same day.
func DefaultLimits() Limits {
	return Limits{
		CPU:       defaultCPU,
		Wall:      WallFor(defaultCPU),
		Memory:    512 * mebibyte, // an idle JVM is resident with 40 MiB, Node with 45, Python with 14
		Stdout:    16 * mebibyte,  // a thousand times the longest expected output
		Stderr:    64 * kibibyte,  // a long stack trace
		Scratch:   64 * mebibyte,  // no exercise needs any of it
		Processes: 128,            // a JVM runs about 25 threads on two cores and more on many, Node 11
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

// fileSize returns an RLIMIT_FSIZE that is large enough for both output and scratch files, so
// that exceeding either limit is reported as such.
func (l Limits) fileSize() int64 {
	return max(l.Stdout+1, l.Scratch)
}
