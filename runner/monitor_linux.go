package runner

import (
	"fmt"
	"os"

	"isrgrade/runner/internal/diskusage"
	"isrgrade/runner/internal/processtree"
)

// monitor runs tasks on an unrestricted thread of the supervisor, the process that manages a sandbox.
// The thread that starts programs has dropped its privileges, so it asks the monitor to read the
// process table, kill processes and clean up.
type monitor struct {
	tasks chan func()
	take  func(root int) (processtree.Figures, error)
}

// newMonitor returns a monitor for the given level. At LevelFull the monitor scans the whole process
// table, which is cheap because the table lists only the sandbox's processes.
func newMonitor(level Level) *monitor {
	m := &monitor{tasks: make(chan func()), take: processtree.Take}
	if level == LevelFull {
		m.take = processtree.TakeFromAll
	}
	return m
}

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

func (m *monitor) do(task func() error) error {
	done := make(chan error)
	m.tasks <- func() { done <- task() }
	return <-done
}

func (m *monitor) processes() (figures processtree.Figures, err error) {
	err = m.do(func() error {
		figures, err = m.take(os.Getpid())
		return err
	})
	return figures, err
}

func (m *monitor) killAll() error {
	return m.do(func() error {
		_, err := processtree.KillAll(os.Getpid())
		return err
	})
}

// usage returns the total disk usage of folders. It stops measuring a folder once it has seen more
// than maxEntries entries there.
func (m *monitor) usage(maxEntries int, folders ...string) (sum diskusage.Usage, err error) {
	err = m.do(func() error {
		for _, folder := range folders {
			used, err := diskusage.Measure(folder, maxEntries)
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
