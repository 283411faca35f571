//go:build unix

package runner

import "syscall"

// childPeak returns the peak memory of a child that has ended, in bytes, or 0 if it is unknown. A child's peak starts
// at that of its parent, so a peak that is no larger says nothing about the program.
func childPeak(child *syscall.Rusage) int64 {
	var self syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_SELF, &self) != nil || maxRSS(child) <= inheritedPeak(&self) {
		return 0
	}
	return maxRSS(child)
}
