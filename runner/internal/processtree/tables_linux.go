package processtree

import (
	"bytes"
	"os"
	"strconv"
)

// pageTableSize returns the size of a process's page tables in bytes. With sparse mappings they
// can far exceed its resident size.
func pageTableSize(pid int) int64 {
	status, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/status")
	if err != nil {
		return 0 // the process has ended
	}
	return parsePageTableSize(status)
}

// parsePageTableSize returns the size of a process's page tables in bytes, given the content of /proc/PID/status. The
// size is in the line VmPTE, in KiB. A process that is exiting lacks that line, and the result is then 0.
func parsePageTableSize(status []byte) int64 {
	_, rest, _ := bytes.Cut(status, []byte("\nVmPTE:"))
	fields := bytes.Fields(rest)
	if len(fields) == 0 {
		return 0
	}
	kibibytes, err := strconv.ParseInt(string(fields[0]), 10, 64)
	if err != nil {
		return 0
	}
	return kibibytes << 10
}
