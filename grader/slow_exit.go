package grader

import (
	"context"
	"sync"
	"time"

	"isrgrade/runner"
)

// While a user waits, a program that has printed all its replies is stopped if it does not exit soon. It may only be
// slow to exit, though, which costs no points in a class. So the first such run is repeated with more time.

// slowExitTime is how long the program may then go on, unless the CPU limit is high.
const slowExitTime = 10 * time.Second

// slowExit holds what is known about how one program exits. It is safe for concurrent use.
type slowExit struct {
	mutex        sync.Mutex
	tried, exits bool
}

// run runs the program. The argument lines is the number of lines that it should print.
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
	if s.isKnownToExit() { // another runner has found that out meanwhile
		return s.run(ctx, r, spec, input, lines, options)
	}
	return outcome, nil
}

// tryOnce repeats a run with more time, unless one has been repeated. Other runs wait for the outcome.
func (s *slowExit) tryOnce(ctx context.Context, r runner.Runner, spec runner.Spec, input []byte, limits runner.Limits, warn func(string)) (_ runner.Outcome, tried bool, _ error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if s.tried {
		return runner.Outcome{}, false, nil
	}
	limits.Patience = 0
	limits.Linger = min(max(2*limits.CPU, slowExitTime), limits.Wall*9/10) // a run that reaches Wall is repeated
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
