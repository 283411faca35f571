//go:build unix

package runner

import (
	"syscall"
	"testing"
	"time"
)

// Wait statuses as the kernel encodes them: the exit code in the second byte,
// or the signal in the first.
const (
	exitedWith3 syscall.WaitStatus = 3 << 8
	bySIGSEGV                      = syscall.WaitStatus(syscall.SIGSEGV)
	bySIGXFSZ                      = syscall.WaitStatus(syscall.SIGXFSZ)
	bySIGXCPU                      = syscall.WaitStatus(syscall.SIGXCPU)
	bySIGKILL                      = syscall.WaitStatus(syscall.SIGKILL)
)

func TestEndingIsTheFirstCause(t *testing.T) {
	limits := Limits{Wall: time.Second, CPU: time.Second, Memory: 100, Stdout: 10, Scratch: 50}
	tests := []struct {
		reason string
		report runReport
		out    outputSizes
		want   Ending
	}{
		{"it ended by itself", runReport{Status: exitedWith3}, outputSizes{10, 10}, Exited},
		{"it crashed", runReport{Status: bySIGSEGV}, outputSizes{}, Signaled},
		{"we killed it for a reason", runReport{Status: bySIGKILL, Stopped: MemoryLimit}, outputSizes{11, 0}, MemoryLimit},
		{"somebody else killed it", runReport{Status: bySIGKILL}, outputSizes{}, Signaled},
		{"one byte too many, seen afterwards", runReport{Status: exitedWith3}, outputSizes{11, 0}, OutputLimit},
		{"one byte too many on stderr", runReport{Status: exitedWith3}, outputSizes{0, 11}, OutputLimit},
		{"the kernel stopped the flood", runReport{Status: bySIGXFSZ}, outputSizes{50, 0}, OutputLimit},
		{"the kernel stopped a file in scratch", runReport{Status: bySIGXFSZ}, outputSizes{5, 5}, ScratchLimit},
		{"a memory peak between samples", runReport{Status: exitedWith3, PeakRSS: 101}, outputSizes{}, MemoryLimit},
		{"exactly at the limits", runReport{Status: exitedWith3, PeakRSS: 100, CPU: time.Second, Wall: time.Second}, outputSizes{}, Exited},
		{"CPU time exceeded between samples", runReport{Status: exitedWith3, CPU: time.Second + 1}, outputSizes{}, CPULimit},
		{"the kernel's CPU limit", runReport{Status: bySIGXCPU, CPU: time.Second - 1}, outputSizes{}, CPULimit},
		{"a signal that it sent itself", runReport{Status: bySIGXCPU}, outputSizes{}, Signaled},
		{"wall time exceeded between samples", runReport{Status: exitedWith3, Wall: time.Second + 1}, outputSizes{}, WallLimit},
	}
	for _, test := range tests {
		if got := classifyEnding(test.report, test.out, limits); got != test.want {
			t.Errorf("%s: got %v, want %v", test.reason, got, test.want)
		}
	}
}

func TestEveryEndingHasAName(t *testing.T) {
	for e := Exited; e <= ScratchLimit; e++ {
		if e.String() == "" {
			t.Errorf("ending %d has no name", int(e))
		}
	}
	if got := Ending(99).String(); got != "Ending(99)" {
		t.Errorf("an unknown ending is called %q", got)
	}
}
