//go:build unix

package runner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"time"
)

// sampleInterval is the pause before each call of the ps command, with which [groupWatch] measures a running program.
// Most programs end before the first call.
const sampleInterval = 100 * time.Millisecond

// maxPSFailures is the number of consecutive failures of the ps command at which [groupWatch] gives up. A single
// failure is normal, because ps finds no process if the program has just ended.
const maxPSFailures = 5

// groupWatch measures a running process group by calling ps. This is needed on macOS, whose kernel
// ignores limits on memory, and enforces the CPU limit only with a single SIGXCPU that a program may
// ignore. Calling ps needs neither cgo nor private system calls, and also works on Linux, where it can
// be tested.
type groupWatch struct {
	psPath     string
	leader     int // the pid of the group's leader
	failures   int // the number of consecutive calls of ps that listed no process
	lastSample time.Time
	cpu        map[string]time.Duration // the CPU time of each process by its ID, including processes that have ended
	peakRSS    int64
}

func newGroupWatch(leader int) *groupWatch {
	return &groupWatch{psPath: "/bin/ps", leader: leader, lastSample: time.Now(), cpu: map[string]time.Duration{}}
}

// overLimit returns the limit that the group has exceeded, or withinLimits. It returns an error if ps keeps
// failing, because the limits are then not in force.
func (w *groupWatch) overLimit(ctx context.Context, limits Limits) (Ending, error) {
	if time.Since(w.lastSample) < sampleInterval {
		return withinLimits, nil
	}
	// -g selects a process group on macOS and a session on Linux. The program leads both.
	ps := exec.CommandContext(ctx, w.psPath, "-g", strconv.Itoa(w.leader), "-o", "pid=", "-o", "rss=", "-o", "time=")
	ps.Env = []string{"LC_ALL=C"}
	table, err := ps.Output()
	w.lastSample = time.Now()
	processes := w.add(string(table))
	if w.failures++; processes > 0 {
		w.failures = 0
	}
	switch {
	case w.failures >= maxPSFailures:
		return withinLimits, fmt.Errorf("the limits cannot be enforced, because ps keeps failing: %v", cmp.Or(err, errors.New("it lists no process")))
	case processes > limits.Processes:
		return ProcessLimit, nil
	case w.peakRSS > limits.Memory:
		return MemoryLimit, nil
	case w.totalCPU() > limits.CPU:
		return CPULimit, nil
	}
	return withinLimits, nil
}

// add records the output of ps and returns the number of processes in it.
func (w *groupWatch) add(table string) (processes int) {
	var resident int64
	for line := range strings.Lines(table) {
		fields := strings.Fields(line)
		if len(fields) != 3 {
			continue
		}
		processes++
		kib, _ := strconv.ParseInt(fields[1], 10, 64) // 0 if ps has no value
		resident += kib * kibibyte
		// Keep the largest CPU time seen, because ps may show 0 for a process that has become a zombie.
		w.cpu[fields[0]] = max(w.cpu[fields[0]], parseCPUTime(fields[2]))
	}
	w.peakRSS = max(w.peakRSS, resident)
	return processes
}

func (w *groupWatch) totalCPU() (sum time.Duration) {
	for _, cpu := range w.cpu {
		sum += cpu
	}
	return sum
}

// parseCPUTime reads MM:SS.hh (macOS) or HH:MM:SS (Linux). It returns 0 for anything else.
func parseCPUTime(text string) (total time.Duration) {
	for part := range strings.SplitSeq(text, ":") {
		value, err := time.ParseDuration(part + "s")
		if err != nil {
			return 0
		}
		total = 60*total + value
	}
	return total
}
