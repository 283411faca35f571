package runner

// monitor runs tasks on an unrestricted thread of the supervisor, the process that manages a sandbox.
// The thread that starts programs has dropped its privileges, so it asks the monitor to watch a program,
// kill its processes and measure its files.
type monitor struct{ tasks chan func() }

func newMonitor() *monitor { return &monitor{tasks: make(chan func())} }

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

// runUnrestricted runs a task on the monitor's thread and waits for it. A task must not call it again.
//
// The program must be paused or gone when the task begins and when it ends. Waking another thread takes several turns
// on a CPU, and a running fork bomb makes the wait for each turn longer than the last.
func (m *monitor) runUnrestricted(task func() error) error {
	done := make(chan error)
	m.tasks <- func() { done <- task() }
	return <-done
}
