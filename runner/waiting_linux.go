package runner

import (
	"time"

	"isrgrade/runner/internal/processtree"
)

// waiting sums the time that a program waited for a CPU.
type waiting struct {
	before map[int]time.Duration // of each thread, at the last poll
	sum    time.Duration
	next   time.Time // of the next poll
}

// Scheduling delays are polled late and rarely, since most programs end sooner.
const (
	firstDelaysAfter = time.Second
	nextDelaysAfter  = 100 * time.Millisecond
)

// add records the total delay of each thread. Of threads that waited at the same time, only the
// longest delay counts.
func (w *waiting) add(now map[int]time.Duration) {
	var longest time.Duration
	for thread, delay := range now {
		longest = max(longest, delay-w.before[thread])
	}
	w.before, w.sum = now, w.sum+longest
}

func (s *supervisor) pollDelays(p *program, pids []int) error {
	now := time.Now()
	if now.Before(p.started.Add(firstDelaysAfter)) || now.Before(p.waiting.next) {
		return nil
	}
	p.waiting.next = now.Add(nextDelaysAfter)
	return s.addDelays(p, pids)
}

func (s *supervisor) addDelays(p *program, pids []int) error {
	return s.monitor.do(func() error {
		p.waiting.add(processtree.Delays(pids))
		return nil
	})
}

// stopAtWallLimit marks the run as timed out, and records how long it waited for a CPU.
func (s *supervisor) stopAtWallLimit(p *program) error {
	p.report.Stopped = WallLimit
	alive, err := s.monitor.processes()
	if err != nil {
		return err
	}
	err = s.addDelays(p, alive.PIDs)
	p.report.Waited = p.waiting.sum
	return err
}
