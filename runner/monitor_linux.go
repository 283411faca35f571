package runner

import (
	"fmt"
	"os"

	"isrgrade/runner/internal/processtree"
	"isrgrade/runner/internal/tempfolder"
)

// monitor runs tasks on an unrestricted thread of the supervisor, the process that manages a sandbox.
// The thread that starts programs has dropped its privileges, so it asks the monitor to read the
// process table, kill processes and clean up.
type monitor struct {
	tasks   chan func()
	measure func(root int) (processtree.Usage, error)
}

// newMonitor returns a monitor for the given level. At LevelFull the monitor scans the whole process
// table, which is cheap because the table lists only the sandbox's processes.
func newMonitor(level Level) *monitor {
	m := &monitor{tasks: make(chan func()), measure: processtree.Measure}
	if level == LevelFull {
		m.measure = processtree.MeasureByScan
	}
	return m
}

// work runs the tasks that runUnrestricted sends, on the calling thread. It returns when it receives a value from the
// channel ended, and returns that value.
func (m *monitor) work(ended <-chan error) error {
	for {
		select {
		case task := <-m.tasks:
			task()
		case err := <-ended:
			return err
		}
	}
}

// runUnrestricted runs a task on the monitor's thread and waits for it.
func (m *monitor) runUnrestricted(task func() error) error {
	done := make(chan error)
	m.tasks <- func() { done <- task() }
	return <-done
}

func (m *monitor) processUsage() (figures processtree.Usage, err error) {
	err = m.runUnrestricted(func() error {
		figures, err = m.measure(os.Getpid())
		return err
	})
	return figures, err
}

func (m *monitor) killAll() error {
	return m.runUnrestricted(func() error {
		_, err := processtree.KillAll(os.Getpid())
		return err
	})
}

// diskUsage returns the total disk usage of folders. It stops measuring a folder once it has seen more
// than maxEntries entries there.
func (m *monitor) diskUsage(maxEntries int, folders ...string) (sum tempfolder.DiskUsage, err error) {
	err = m.runUnrestricted(func() error {
		for _, folder := range folders {
			used, err := tempfolder.Measure(folder, maxEntries)
			if err != nil {
				return err
			}
			sum.Bytes += used.Bytes
			sum.Entries += used.Entries
		}
		return nil
	})
	if err != nil {
		return sum, fmt.Errorf("measure what programs write: %w", err)
	}
	return sum, nil
}
