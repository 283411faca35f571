package runner

import (
	"fmt"

	"golang.org/x/sys/unix"
)

type rlimit struct {
	resource int
	name     string
	soft     uint64
	hard     uint64
}

const (
	stackSize = 8 * mebibyte

	// supervisorTasks is a margin that is added to RLIMIT_NPROC, because that limit also counts the
	// supervisor's own threads. With the margin, a program exceeds Limits.Processes, which the
	// supervisor detects and reports, before the kernel refuses a fork.
	supervisorTasks = 128
)

// rlimits returns the limits that the supervisor, the parent process of the programs, sets on itself
// so that the programs inherit them. Setting them on a program after it has started would miss the
// children that it forks early. The limits on CPU time and memory apply to all processes together, so
// the supervisor enforces them by polling; RLIMIT_DATA is only a backstop. RLIMIT_NPROC is included
// only if countProcesses is true; see [countsProcesses].
func rlimits(limits Limits, countProcesses bool) []rlimit {
	all := []rlimit{
		{unix.RLIMIT_FSIZE, "file size", uint64(limits.fileSize()), uint64(limits.fileSize())},
		{unix.RLIMIT_NOFILE, "open files", maxOpenFiles, maxOpenFiles},
		{unix.RLIMIT_CORE, "core size", 0, 0},
		{unix.RLIMIT_DATA, "data size", dataSize(limits), dataSize(limits)},
		// Templates for contests ask for an unlimited stack. The pages that it uses count as memory, like any others.
		{unix.RLIMIT_STACK, "stack size", stackSize, unix.RLIM_INFINITY},
		{unix.RLIMIT_MSGQUEUE, "message queues", 0, 0},
		{unix.RLIMIT_RTPRIO, "real-time priority", 0, 0},
	}
	if countProcesses {
		n := uint64(limits.Processes + supervisorTasks)
		all = append(all, rlimit{unix.RLIMIT_NPROC, "processes", n, n})
	}
	return all
}

// dataSize returns the value for RLIMIT_DATA, which bounds what one process can allocate before the supervisor next
// measures the program's memory. It is far above Limits.Memory because language runtimes reserve more memory than they
// use.
func dataSize(limits Limits) uint64 { return uint64(2*limits.Memory + 1024*mebibyte) }

func applyRlimits(all []rlimit) error {
	for _, l := range all {
		if err := l.apply(); err != nil {
			return fmt.Errorf("limit the %s: %w", l.name, err)
		}
	}
	return nil
}

func (l rlimit) apply() error {
	var before, after unix.Rlimit
	if err := unix.Prlimit(0, l.resource, nil, &before); err != nil {
		return err
	}
	hard := min(l.hard, before.Max)
	wanted := unix.Rlimit{Cur: min(l.soft, hard), Max: hard}
	if err := unix.Prlimit(0, l.resource, &wanted, nil); err != nil {
		return err
	}
	if err := unix.Prlimit(0, l.resource, nil, &after); err != nil {
		return err
	}
	if after != wanted {
		return fmt.Errorf("asked for %v, got %v", wanted, after)
	}
	return nil
}
