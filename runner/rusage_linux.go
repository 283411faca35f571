package runner

import (
	"syscall"

	"isrgrade/runner/internal/processtree"
)

func maxRSS(usage *syscall.Rusage) int64 { return int64(usage.Maxrss) * kibibyte }

// inheritedPeak returns an upper bound on the peak memory with which a child of this process starts. The argument self
// includes the peak of the process that started this one, which may be far larger and does not pass to a child.
// The figure in /proc leaves that out. It is doubled because the kernel's counts are approximate.
func inheritedPeak(self *syscall.Rusage) int64 {
	if own := processtree.OwnPeak(); own > 0 {
		return min(maxRSS(self), 2*own)
	}
	return maxRSS(self)
}
