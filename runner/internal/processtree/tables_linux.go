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
		return 0 // it has ended
	}
	return parsePageTableSize(status)
}

// parsePageTableSize reads VmPTE of /proc/PID/status, which is in KiB. A process that is
// ending has none.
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
