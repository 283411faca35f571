package processtree

import (
	"bytes"
	"os"
	"strconv"
)

// pageTableSize returns the size of a process's page tables in bytes. With sparse mappings they
// can far exceed its resident size.
func pageTableSize(pid int) int64 { return statusSize(strconv.Itoa(pid), "VmPTE") }

// OwnPeak returns the peak resident size of this process since it began its program, in bytes, or 0 if it is unknown.
func OwnPeak() int64 { return statusSize("self", "VmHWM") }

func statusSize(process, key string) int64 {
	status, err := os.ReadFile("/proc/" + process + "/status")
	if err != nil {
		return 0 // the process has ended, or there is no /proc
	}
	return parseStatusSize(status, key)
}

// parseStatusSize returns the size with the given key in bytes, given the content of /proc/PID/status, which has it in
// KiB. A process that is exiting lacks its sizes, and the result is then 0.
func parseStatusSize(status []byte, key string) int64 {
	_, rest, _ := bytes.Cut(status, []byte("\n"+key+":"))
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
