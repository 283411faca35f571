package processtree

import (
	"bytes"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// Delays returns the total time that each thread of the given processes has spent waiting for a CPU,
// keyed by thread ID. It omits threads that have exited. The map is empty if the kernel lacks
// CONFIG_SCHED_INFO.
func Delays(pids []int) map[int]time.Duration {
	delays := make(map[int]time.Duration)
	for _, pid := range pids {
		folder := "/proc/" + strconv.Itoa(pid) + "/task"
		threads, err := os.ReadDir(folder)
		if err != nil {
			continue
		}
		for _, thread := range threads {
			line, err := os.ReadFile(filepath.Join(folder, thread.Name(), "schedstat"))
			if delay, ok := parseDelay(line); ok && err == nil {
				id, _ := strconv.Atoi(strings.TrimSpace(thread.Name()))
				delays[id] = delay
			}
		}
	}
	return delays
}

// parseDelay returns the time that a thread has waited for a CPU, given the content of /proc/PID/task/TID/schedstat.
// That time is the second field, in nanoseconds.
func parseDelay(line []byte) (time.Duration, bool) {
	fields := bytes.Fields(line)
	if len(fields) < 2 {
		return 0, false
	}
	ns, err := strconv.ParseInt(string(fields[1]), 10, 64)
	return time.Duration(ns), err == nil
}
