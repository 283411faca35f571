package runner

import "syscall"

func maxRSS(usage *syscall.Rusage) int64 { return int64(usage.Maxrss) * kibibyte }
