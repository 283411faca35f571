package runner

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
)

// Gate is a lock that concurrent runners share. A run may time out only because other runs kept the
// machine busy. The gate lets a runner repeat such a run alone, that is, while the other runners run
// nothing. The zero value is ready for use.
type Gate struct {
	mutex sync.RWMutex
	// blocking holds the programs, by programKey, that stayed blocked until the wall-clock limit even when
	// no other run was in progress. If such a program times out again, the run is repeated only if the
	// machine was busy.
	blocking sync.Map
}

// programKey identifies a program across runs.
func programKey(spec Spec) string { return strings.Join(slices.Concat(spec.Argv, spec.Read), "\x00") }

func (g *Gate) knownToBlock(spec Spec) bool {
	_, known := g.blocking.Load(programKey(spec))
	return known
}

// runShared calls run concurrently with other runs.
func (g *Gate) runShared(run func() (Outcome, error)) (Outcome, error) {
	g.mutex.RLock()
	defer g.mutex.RUnlock()
	return run()
}

// runExclusive calls run while no other run is in progress.
func (g *Gate) runExclusive(run func() (Outcome, error)) (Outcome, error) {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	return run()
}

// BusyError reports that a program got too little CPU time to be judged, even when run alone.
// The run should be repeated when the machine is less busy.
type BusyError struct {
	Wall, CPU time.Duration // the wall-clock time and the CPU time of the run
	Waited    time.Duration // the part of Wall spent waiting for a CPU
}

func (e *BusyError) Error() string {
	return fmt.Sprintf("the machine is too busy: in %.1f s the program had %.2f s of processor time and waited %.1f s for more; run it again when the machine is less busy",
		e.Wall.Seconds(), e.CPU.Seconds(), e.Waited.Seconds())
}

// retryRunner is a Runner that repeats a run, with no other run in progress, if the run hit the
// wall-clock limit with little CPU time. This distinguishes a blocked program from a busy machine. It
// also retries runs that could not start for lack of resources, for example during another student's
// fork bomb.
type retryRunner struct {
	Runner
	gate *Gate
}

func (r *retryRunner) Run(ctx context.Context, spec Spec, input []byte, limits Limits) (Outcome, error) {
	// A run with its own Stdin is interactive and may last very long. It does not take the gate's lock, because it
	// would hold up every run that must be repeated alone.
	if spec.Stdin != nil {
		return runLogged(ctx, r.Runner, spec, input, limits)
	}
	runWith := func(limits Limits) func() (Outcome, error) {
		return func() (Outcome, error) { return runLogged(ctx, r.Runner, spec, input, limits) }
	}
	// The first attempt has a shorter wall-clock limit if Limits.Patience is set.
	first, err := r.gate.runShared(runWith(limits.firstAttempt()))
	if isTransient(err) {
		return r.classify(spec)(r.retryStart(ctx, runWith(limits)))
	}
	// conclusive reports whether the first attempt timed out because the program blocks, as an earlier run has shown,
	// and not because it had to wait for a CPU.
	conclusive := func() bool { return first.timedOutIdle() && !first.wasDelayed() && r.gate.knownToBlock(spec) }
	// Return the first attempt unless it is a timeout that a busy machine may have caused. The machine is not to blame
	// if the program hung after printing its output (Lingered), if it is known to block and was hardly kept waiting for
	// a CPU, or if it kept computing for the full wall-clock limit.
	if err != nil || first.Ending != WallLimit || first.Lingered || conclusive() || !first.timedOutIdle() && limits.Patience == 0 {
		return first, err
	}
	return r.classify(spec)(r.gate.runExclusive(func() (Outcome, error) {
		// While this call waited for its turn, another runner may have found that the program blocks by itself. The timeout
		// then needs no second attempt.
		if conclusive() {
			return first, nil
		}
		return runWith(limits)()
	}))
}

// classify returns a function that handles the result of a run that was repeated while no other run was in progress. If
// that run timed out with little CPU time, the function finds out why. If the program mostly waited for a CPU, the
// function returns a *BusyError. Otherwise the program itself blocks, which the function records in the gate.
func (r *retryRunner) classify(spec Spec) func(Outcome, error) (Outcome, error) {
	return func(o Outcome, err error) (Outcome, error) {
		switch {
		case err != nil || !o.timedOutIdle() || o.Lingered:
			return o, err
		case o.wasStarved():
			return Outcome{}, &BusyError{Wall: o.Wall, CPU: o.CPU, Waited: o.Waited}
		}
		r.gate.blocking.Store(programKey(spec), true)
		return o, nil
	}
}

// retryPauses are the delays between attempts to start a run when the machine is short of resources. The shortage may
// come from another student's program, such as a fork bomb. The delays add up to three seconds, which is more than it
// takes to kill such a program.
var retryPauses = []time.Duration{50 * time.Millisecond, 150 * time.Millisecond, 500 * time.Millisecond, 800 * time.Millisecond, 1500 * time.Millisecond}

// retryStart repeats a run that could not start for lack of resources, until it starts or retryPauses is used up. No
// other run is in progress during an attempt.
func (r *retryRunner) retryStart(ctx context.Context, run func() (Outcome, error)) (o Outcome, err error) {
	for _, pause := range retryPauses {
		select {
		case <-ctx.Done():
			return Outcome{}, fmt.Errorf("wait for resources to start a run: %w", context.Cause(ctx))
		case <-time.After(pause):
		}
		if o, err = r.gate.runExclusive(run); !isTransient(err) {
			return o, err
		}
	}
	return o, err
}

// timedOutIdle reports whether a run hit the wall limit with little CPU time.
func (o Outcome) timedOutIdle() bool { return o.Ending == WallLimit && o.CPU < o.Wall/2 }

// wasDelayed reports whether a run spent over a tenth of its time waiting for a CPU.
func (o Outcome) wasDelayed() bool { return o.Waited > o.Wall/10 }

// wasStarved reports whether a run spent most of its time waiting for a CPU.
func (o Outcome) wasStarved() bool { return o.Waited > o.Wall/2 }
