//go:build unix && !linux

package runner

import "syscall"

func maxRSS(usage *syscall.Rusage) int64 { return int64(usage.Maxrss) }

func inheritedPeak(self *syscall.Rusage) int64 { return maxRSS(self) }
