package processtree

import (
	"bytes"
	"errors"
	"os"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

// Held describes the resources that processes hold through file descriptors, and that appear neither
// in their resident memory nor in any folder. A file, pipe or socket that is open twice counts once.
type Held struct {
	// UnlinkedBytes is the size in bytes of the files that are deleted but still open, on the devices
	// passed to HeldBy.
	UnlinkedBytes int64
	// BufferBytes is the total capacity of the pipes and sockets in bytes.
	BufferBytes int64
	// Unmeasurable is set if permission to list the descriptors of a running process is denied, so that its
	// resources cannot be measured.
	Unmeasurable bool

	seen map[inode]bool
}

type inode struct{ device, number uint64 }

// These are the capacities of a pipe and of a socket. The pipe capacity is from pipe(7); the sandbox's
// seccomp filter forbids enlarging it. The socket capacity is net.core.wmem_default, 208 KiB, plus
// one more message.
const (
	pipeBytes   = 64 << 10
	socketBytes = 256 << 10
)

// HeldBy returns the resources that the given processes hold through their file descriptors. It counts a deleted file
// only if the file is on one of the given devices, and skips processes that have exited.
func HeldBy(pids []int, devices map[uint64]bool) Held {
	held := Held{seen: make(map[inode]bool)}
	for _, pid := range pids {
		held.add(pid, devices)
	}
	return held
}

func (h *Held) add(pid int, devices map[uint64]bool) {
	folder := "/proc/" + strconv.Itoa(pid) + "/fd/"
	open, err := os.ReadDir(folder)
	if errors.Is(err, os.ErrPermission) && hasMemory(pid) {
		h.Unmeasurable = true
	}
	for _, entry := range open {
		var stat unix.Stat_t
		if unix.Stat(folder+entry.Name(), &stat) != nil {
			continue
		}
		file := inode{uint64(stat.Dev), stat.Ino}
		if h.seen[file] {
			continue
		}
		h.seen[file] = true
		switch {
		case stat.Mode&unix.S_IFMT == unix.S_IFIFO:
			h.BufferBytes += pipeBytes
		case stat.Mode&unix.S_IFMT == unix.S_IFSOCK:
			h.BufferBytes += socketBytes
		case stat.Nlink == 0 && devices[uint64(stat.Dev)]:
			h.UnlinkedBytes += stat.Blocks * unix.S_BLKSIZE
		}
	}
}

// hasMemory reports whether a process still has an address space. This distinguishes a process that
// hides its descriptors from one whose descriptors are unreadable because it is exiting.
func hasMemory(pid int) bool {
	p, alive, err := readProcess(pid)
	return err == nil && alive && p.size > 0
}

// CountMappedOnly returns the number of files that were deleted from the folders and that the processes
// have mapped into memory but do not have open. The size of such a file cannot be determined.
func (h *Held) CountMappedOnly(pids []int, folders []string) int {
	mapped := make(map[uint64]bool)
	for _, pid := range pids {
		text, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/maps")
		if err != nil {
			continue
		}
		for line := range bytes.Lines(text) {
			if number, ok := parseMapped(line, folders); ok {
				mapped[number] = true
			}
		}
	}
	for file := range h.seen {
		delete(mapped, file.number)
	}
	return len(mapped)
}

// parseMapped parses a line of /proc/PID/maps. If the line describes the mapping of a file that was deleted from one of
// the folders, parseMapped returns the file's inode number and true.
func parseMapped(line []byte, folders []string) (uint64, bool) {
	// The fields are address, permissions, offset, device, inode and path.
	fields := strings.SplitN(string(bytes.TrimRight(line, "\n")), " ", 6)
	if len(fields) < 6 || !strings.HasSuffix(fields[5], " (deleted)") {
		return 0, false
	}
	path := strings.TrimLeft(fields[5], " ")
	for _, folder := range folders {
		if strings.HasPrefix(path, folder+"/") {
			number, err := strconv.ParseUint(fields[4], 10, 64)
			return number, err == nil
		}
	}
	return 0, false
}
