package runner

import (
	"time"

	"golang.org/x/sys/unix"

	"isrgrade/runner/internal/processtree"
)

// delayTracker sums the time that a program waited for a CPU. The supervisor, the process that watches the
// program, needs it to tell a busy machine from a blocked program.
type delayTracker struct {
	lastDelays      map[int]time.Duration // the total delay of each thread at the last measurement
	sum             time.Duration
	nextMeasurement time.Time
}

// Scheduling delays, the times spent waiting for a CPU, are first measured after a second, since most
// programs have ended by then. After that they are measured only occasionally.
const (
	firstDelaysAfter = time.Second
	nextDelaysAfter  = 100 * time.Millisecond
)

// add takes the current total delay of each thread, and adds the largest increase since the last call
// to w.sum. It does not add up the increases, because threads may have waited at the same time.
func (w *delayTracker) add(now map[int]time.Duration) {
	var longest time.Duration
	for thread, delay := range now {
		longest = max(longest, delay-w.lastDelays[thread])
	}
	w.lastDelays, w.sum = now, w.sum+longest
}

// pollDelays adds the time that the given processes have waited for a CPU to p.delays. It does nothing until the program
// has run for firstDelaysAfter, and then measures at most once per nextDelaysAfter.
func (p *program) pollDelays(pids []int) {
	now := time.Now()
	if now.Before(p.started.Add(firstDelaysAfter)) || now.Before(p.delays.nextMeasurement) {
		return
	}
	p.delays.nextMeasurement = now.Add(nextDelaysAfter)
	p.delays.add(processtree.Delays(pids))
}

// stopAtWallLimit marks the run as timed out, and records how long it waited for a CPU.
func (s *supervisor) stopAtWallLimit(p *program) error {
	p.report.Stopped = WallLimit
	usage, err := s.processUsage(p)
	if err != nil {
		return err
	}
	p.delays.add(processtree.Delays(usage.PIDs))
	p.report.Waited = p.delays.sum
	return nil
}

// hangsAfterOutput reports whether the program has printed the expected number of lines (Limits.Lines) and has then
// kept running for too long. The time that the program waited for a CPU does not count, so that it is not stopped
// merely because the machine is busy.
func (p *program) hangsAfterOutput(limits Limits, stdoutSize int64) bool {
	read := func(output []byte, offset int64) (int, error) { return unix.Pread(p.stdout, output, offset) }
	return p.lingering.hasLingeredTooLong(limits, time.Since(p.started)-p.delays.sum, stdoutSize, read)
}
