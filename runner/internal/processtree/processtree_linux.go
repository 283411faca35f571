// Package processtree measures and kills the descendants of a process. It only takes samples,
// and misses a process that starts and exits between two calls.
package processtree

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"strconv"
	"time"

	"golang.org/x/sys/unix"
)

// Usage holds the total resource use of the descendants of a process.
type Usage struct {
	PIDs  []int         // the descendants that are alive; excludes threads and zombies
	Tasks int           // processes and threads, including zombies, which still occupy the process table
	RSS   int64         // bytes, including page tables; shared pages count once per process
	CPU   time.Duration // user and system time, including that of reaped children
}

// clockTick is the unit of CPU time in /proc, the same on every architecture
// that Go runs on.
const clockTick = time.Second / 100

// Progress receives the number of descendants that a measurement has discovered so far, before it reads them. The
// caller can thus stop processes that multiply faster than they can be read. A Progress may be nil.
type Progress func(processes int)

func (p Progress) report(processes int) {
	if p != nil {
		p(processes)
	}
}

// Measure returns the total resource use of the descendants of root, excluding root itself. It uses the
// lists of children in /proc if the kernel provides them. Otherwise it scans all processes, and reports no progress.
func Measure(root int, progress Progress) (Usage, error) {
	found, err := listedDescendants(root, progress)
	if errors.Is(err, errNoChildLists) {
		return MeasureByScan(root, nil)
	}
	return sumOf(found), err
}

// MeasureByScan is like [Measure] but always scans all processes, which is cheaper if few of them are
// unrelated to root. Its progress counts every process but root as a descendant.
func MeasureByScan(root int, progress Progress) (Usage, error) {
	found, err := scannedDescendants(root, progress)
	return sumOf(found), err
}

func sumOf(processes []process) Usage {
	var sum Usage
	for _, p := range processes {
		sum.CPU += p.cpu
		if p.state == 'Z' || p.state == 'X' { // the process is a zombie (Z) or dead (X)
			sum.Tasks++
			continue
		}
		sum.PIDs = append(sum.PIDs, p.pid)
		sum.Tasks += p.threads
		sum.RSS += p.rss + pageTableSize(p.pid)
	}
	return sum
}

// KillAll sends SIGKILL to every descendant of root and returns their number, zombies included.
func KillAll(root int) (int, error) {
	// A process that repeatedly forks and exits would evade a scan of the whole process table, because
	// each pid is gone before the scan reaches it. Its newest copy is either in the process group of a
	// child of root, or is an orphan that root has adopted. So kill root's children and their groups
	// first.
	children, _ := childrenOf(root) // if the kernel lists no children, rely on the scan below
	for _, child := range children {
		_ = unix.Kill(-child, unix.SIGKILL)
		_ = unix.Kill(child, unix.SIGKILL)
	}
	victims, err := scannedDescendants(root, nil)
	if err != nil {
		return 0, err
	}
	for _, p := range victims {
		if err := unix.Kill(p.pid, unix.SIGKILL); err != nil && !errors.Is(err, unix.ESRCH) {
			return len(victims), fmt.Errorf("kill process %d: %w", p.pid, err)
		}
	}
	return len(victims), nil
}

type process struct {
	pid, parent int
	state       byte
	threads     int
	size, rss   int64 // sizes of the address space and of resident memory, in bytes
	cpu         time.Duration
}

func scannedDescendants(root int, progress Progress) ([]process, error) {
	pids, err := listPIDs()
	if err != nil {
		return nil, err
	}
	progress.report(len(pids) - 1)
	all, err := readProcesses(pids)
	return descendants(all, root), err
}

// descendants returns the processes below root. The table is not read atomically, so a process
// whose parent is missing is found only by the next call, and a reused pid could form a cycle,
// which is followed only once.
func descendants(all []process, root int) []process {
	children := make(map[int][]process)
	for _, p := range all {
		children[p.parent] = append(children[p.parent], p)
	}
	var found []process
	for next := []int{root}; len(next) > 0; next = next[1:] {
		for _, p := range children[next[0]] {
			found = append(found, p)
			next = append(next, p.pid)
		}
		delete(children, next[0])
	}
	return found
}

func listPIDs() ([]int, error) {
	proc, err := os.Open("/proc")
	if err != nil {
		return nil, fmt.Errorf("open the process table: %w", err)
	}
	defer proc.Close()
	names, err := proc.Readdirnames(-1)
	if err != nil {
		return nil, fmt.Errorf("list the process table: %w", err)
	}
	var pids []int
	for _, name := range names {
		if pid, err := strconv.Atoi(name); err == nil {
			pids = append(pids, pid)
		}
	}
	return pids, nil
}

func readProcesses(pids []int) ([]process, error) {
	var all []process
	for _, pid := range pids {
		p, alive, err := readProcess(pid)
		if err != nil {
			return nil, err
		}
		if alive {
			all = append(all, p)
		}
	}
	return all, nil
}

// readProcess reads the status of a process from /proc/PID/stat. The result alive is false if the process no longer
// exists.
func readProcess(pid int) (p process, alive bool, err error) {
	line, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/stat")
	if errors.Is(err, os.ErrNotExist) || errors.Is(err, unix.ESRCH) {
		return process{}, false, nil
	}
	if err != nil {
		return process{}, false, fmt.Errorf("read the status of process %d: %w", pid, err)
	}
	p, err = parseStat(pid, line)
	return p, err == nil, err
}

// The fields of /proc/PID/stat, counted from 0 after the command's name; see
// proc_pid_stat(5).
const (
	fieldState   = 0
	fieldParent  = 1
	fieldUser    = 11 // user time; the next three fields are system time, and the user and system time of reaped children
	fieldThreads = 17
	fieldSize    = 20
	fieldRSS     = 21
)

// parseStat parses a line of /proc/PID/stat. The second field is the command's name, which the program
// chooses and which may therefore contain spaces, parentheses and newlines.
func parseStat(pid int, line []byte) (process, error) {
	fields := bytes.Fields(line[bytes.LastIndexByte(line, ')')+1:])
	if len(fields) <= fieldRSS {
		return process{}, fmt.Errorf("status line of process %d is short: %q", pid, line)
	}
	var numbers [fieldRSS + 1]int64
	for i := fieldParent; i <= fieldRSS; i++ {
		n, err := strconv.ParseInt(string(fields[i]), 10, 64)
		if err != nil {
			n = 0 // some unsigned fields overflow int64, but none of those is used here
		}
		numbers[i] = n
	}
	var ticks int64
	for _, n := range numbers[fieldUser : fieldUser+4] { // the user and system time of the process, and of its reaped children
		ticks += n
	}
	return process{
		pid: pid, parent: int(numbers[fieldParent]), state: fields[fieldState][0],
		threads: int(numbers[fieldThreads]), size: numbers[fieldSize], rss: numbers[fieldRSS] * int64(os.Getpagesize()),
		cpu: time.Duration(ticks) * clockTick,
	}, nil
}
