package runner

import (
	"fmt"
	"os"
	"strconv"
	"strings"
)

// processNumbers is the ns_last_pid file of the sandbox's PID namespace. It is reset after each
// run, because the next pid would reveal what the previous program did.
type processNumbers struct{ file *os.File }

// openProcessNumbers returns the zero value if the kernel lacks the file.
func openProcessNumbers() processNumbers {
	file, err := os.OpenFile("/proc/sys/kernel/ns_last_pid", os.O_RDWR, 0)
	if err != nil {
		return processNumbers{}
	}
	return processNumbers{file}
}

// setBack makes pids continue after that of the program that has ended.
func (n processNumbers) setBack(pid int, w *monitor) error {
	if n.file == nil {
		return nil
	}
	var text [32]byte
	length, _ := n.file.ReadAt(text[:], 0)
	newest, err := strconv.Atoi(strings.TrimSpace(string(text[:length])))
	if err != nil {
		return fmt.Errorf("read the number of the newest process: %w", err)
	}
	if newest == pid {
		return nil
	}
	return w.do(func() error {
		if _, err := n.file.WriteAt([]byte(strconv.Itoa(pid)), 0); err != nil {
			return fmt.Errorf("set the number of the newest process: %w", err)
		}
		return nil
	})
}
