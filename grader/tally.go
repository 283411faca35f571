package grader

import (
	"cmp"
	"sync"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// A tally counts failures and timeouts to decide when grading stops early.
type tally struct {
	options Options

	mutex                      sync.Mutex
	ended                      sync.Cond // signaled whenever a run ends
	finished, failed, timeouts int
	endless                    int // the runs that reached the limit on time or on output
	running                    int

	loop loopDetector
	// loopAfter has what loop knew after each case. A variation goes by that of its original, so that its limit does
	// not depend on [Options.PairVariations].
	loopAfter map[string]loopDetector
}

func newTally(options Options) *tally {
	options.waiter = cmp.Or(options.waiter, new(waiter))
	t := &tally{options: options, loopAfter: map[string]loopDetector{}}
	t.ended.L = &t.mutex
	return t
}

// start reports whether another case should run. Timeouts are slow, so it avoids starting a case that may not
// be needed: if a case has already timed out, and the cases now running could bring the number of timeouts to
// its limit, start waits for their results first.
func (t *tally) start() bool {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	limit := t.options.MaxTimeouts
	for limit > 0 && t.timeouts > 0 && t.running > 0 && t.timeouts+t.running >= limit {
		t.ended.Wait()
	}
	if t.shouldStop() {
		return false
	}
	t.running++
	return true
}

// count records a finished run.
func (t *tally) count(run trial.Run) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.running--
	t.finished++
	if run.Failed() {
		t.failed++
	}
	if run.Verdict == result.TimeLimitExceeded {
		t.timeouts++
	}
	if trial.TimedOut(run) || printedTooMuch(run) {
		t.endless++
	}
	if t.options.HopelessAfter > 0 {
		t.loop.observe(run)
		t.loopAfter[run.Name] = t.loop
	}
	t.ended.Broadcast()
}

// optionsFor returns the options for running a case, and whether its time limit is a short one.
func (t *tally) optionsFor(c trial.Case) (options Options, isShort bool) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	loop := t.loop
	if isVariation(c) {
		loop = t.loopAfter[c.VariationOf]
	}
	options = t.options
	options.Limits, isShort = loop.limitsFor(c, options.Limits)
	return options, isShort
}

// shouldStop reports whether no further case should run. The caller holds the mutex.
func (t *tally) shouldStop() bool {
	first := cmp.Or(t.options.HopelessAfter, t.options.MaxTimeouts)
	allEndless := first > 0 && t.endless >= first && t.endless == t.finished
	enoughTimeouts := t.options.UntilTimeout && t.timeouts > 0 ||
		t.options.MaxTimeouts > 0 && t.timeouts >= t.options.MaxTimeouts
	return allEndless || enoughTimeouts || t.options.FailFast && t.failed > 0
}

func printedTooMuch(run trial.Run) bool { return run.Verdict == result.OutputLimitExceeded }
