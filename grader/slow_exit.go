package grader

import (
	"context"
	"sync"
	"time"

	"isrgrade/runner"
)

// In an interactive check, a program that has printed all its replies is stopped if it does not exit soon, to save the user's
// time. But the program may only be slow to exit, and would then lose no points when a class is graded. To find out, this file
// repeats the first such run with more time.

// slowExitTime is how long a program that has printed all its replies gets to exit when its run is repeated. It gets twice the
// CPU limit if that is longer, but always less than the wall-clock limit.
const slowExitTime = 10 * time.Second

// slowExit records whether a program that was stopped after its last reply has been rerun with more time (tried), and whether
// it then exited by itself (exits). It is safe for concurrent use.
type slowExit struct {
	mutex        sync.Mutex
	tried, exits bool
}

// run runs the program on one input, for which it should print the given number of lines. If the program prints them but does
// not exit soon, run stops it, unless a rerun with more time has shown that it does exit in the end.
func (s *slowExit) run(ctx context.Context, r runner.Runner, spec runner.Spec, input []byte, lines int, options Options) (runner.Outcome, error) {
	limits := options.Limits
	if s.isKnownToExit() {
		limits.Patience = 0
		return r.Run(ctx, spec, input, limits)
	}
	limits.Lines = lines
	outcome, err := r.Run(ctx, spec, input, limits)
	if err != nil || !outcome.Lingered {
		return outcome, err
	}
	if patient, tried, err := s.tryOnce(ctx, r, spec, input, limits, options.Warn); tried {
		return patient, err
	}
	if s.isKnownToExit() { // a concurrent run has meanwhile shown that the program does exit
		return s.run(ctx, r, spec, input, lines, options)
	}
	return outcome, nil
}

// tryOnce gives more time to a program that answered but did not exit, and records whether it then exits. Only the first call
// reruns the program; the others wait for that run and return tried == false.
func (s *slowExit) tryOnce(ctx context.Context, r runner.Runner, spec runner.Spec, input []byte, limits runner.Limits, warn func(string)) (_ runner.Outcome, tried bool, _ error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if s.tried {
		return runner.Outcome{}, false, nil
	}
	limits.Patience = 0
	// Stay below the wall-clock limit, because the runner would repeat a run that reaches it.
	limits.Linger = min(max(2*limits.CPU, slowExitTime), limits.Wall*9/10)
	if warn != nil {
		warn("The program has answered, but is still running. Waiting up to " + limits.Linger.String() + " for it to exit.")
	}
	outcome, err := r.Run(ctx, spec, input, limits)
	s.tried, s.exits = true, err == nil && outcome.Ending == runner.Exited
	return outcome, true, err
}

func (s *slowExit) isKnownToExit() bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.exits
}
