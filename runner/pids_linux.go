package runner

import (
	"fmt"
	"os"
	"strconv"
	"strings"
)

// pidCounter wraps the ns_last_pid file of the sandbox's PID namespace, which holds the most
// recently assigned pid. The value is reset after each run. Otherwise a program could tell from its
// own pid how many processes the previous run had started.
type pidCounter struct{ file *os.File }

// openPIDCounter opens ns_last_pid, the kernel's file with the most recently assigned pid. If the file cannot be opened, it
// returns the zero pidCounter, whose reset method does nothing.
func openPIDCounter() pidCounter {
	file, err := os.OpenFile("/proc/sys/kernel/ns_last_pid", os.O_RDWR, 0)
	if err != nil {
		return pidCounter{}
	}
	return pidCounter{file}
}

// reset writes the argument pid to ns_last_pid, on the unrestricted thread of m. The caller passes the pid
// of the main process of the program that has just ended, so that the pids of that program's children are
// assigned again.
func (n pidCounter) reset(pid int, m *monitor) error {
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
	return m.runUnrestricted(func() error {
		if _, err := n.file.WriteAt([]byte(strconv.Itoa(pid)), 0); err != nil {
			return fmt.Errorf("set the number of the newest process: %w", err)
		}
		return nil
	})
}
