// Package warm avoids starting a program's runtime for each input. It keeps a server, which is a Python
// interpreter or a JVM, running in the sandbox. For each input, the interpreter forks a child and the JVM
// uses a new class loader. Such a run is called warm.
//
// A warm run can differ from a fresh process, so the caller confirms the runs that matter and
// starts over if one differs. The program could also forge warm outcomes: they must not be used
// for a grade.
package warm

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"sync"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/driver"
	"isrgrade/runner"
)

var errNearLimit = errors.New("the run used more than half of a limit")

// Session gives one program warm runs for as long as they work, and then falls back to fresh processes.
type Session struct {
	spec    runner.Spec
	servers *pool

	mutex sync.Mutex
	seen  map[string]bool // inputs that were run
	// pending maps an input to the behavior of its warm run, until a fresh process has repeated that run.
	pending map[string]behavior
	differs bool // a fresh process behaved differently from a warm run
}

// NewSession returns a session whose servers will run in hosts, or nil if the program cannot be
// run warm. The caller closes the session.
func NewSession(ctx context.Context, hosts Hosts, launch driver.Launch, spec runner.Spec, limits runner.Limits) *Session {
	var command driver.ServerCommand
	if launch.Warm != nil && runtime.GOOS != "windows" && !spec.Secret { // Secret marks the run of a hidden case
		command = launch.Warm(launch, spec)
	}
	if command == nil {
		debuglog.Fallback(ctx, "warm runs", "they need `python FILE` or `java -cp FOLDER CLASS`, on Linux or macOS")
		return nil
	}
	start := func(host runner.Runner) (*server, error) {
		defer debuglog.Phase(ctx, "start warm driver")()
		serverSpec, err := command(ctx, host, writableFolders(host.Confinement().Level))
		if err != nil {
			return nil, err
		}
		return startServer(ctx, host, serverSpec, limits)
	}
	return &Session{spec: spec, servers: newPool(ctx, hosts, start), seen: map[string]bool{}, pending: map[string]behavior{}}
}

// writableFolders lists, separated by colons, the folders that a fresh process finds empty.
func writableFolders(level runner.Level) string {
	if level == runner.LevelFull {
		return ".:/tmp:/dev/shm"
	}
	return "."
}

// Wrap returns runners that run the session's program warm where they can.
func (s *Session) Wrap(fresh []runner.Runner) []runner.Runner {
	wrapped := make([]runner.Runner, len(fresh))
	for i := range fresh {
		wrapped[i] = &sessionRunner{Runner: fresh[i], session: s}
	}
	return wrapped
}

// Confirm repeats the warm runs on the inputs in fresh processes. It reports whether these, and
// all runs that were repeated before, behaved the same.
func (s *Session) Confirm(ctx context.Context, fresh runner.Runner, inputs [][]byte, limits runner.Limits) bool {
	defer debuglog.Phase(ctx, "confirm warm runs")()
	for _, input := range inputs {
		if _, found := s.pending[string(input)]; !found || s.differs {
			continue
		}
		outcome, err := fresh.Run(ctx, s.spec, input, limits)
		if err != nil || !wellWithin(outcome, limits) {
			debuglog.Fallback(ctx, "warm results", cmp.Or(err, errNearLimit))
			return false
		}
		s.compare(ctx, input, outcome)
	}
	return !s.differs
}

// Close ends the servers, after all runs have returned.
func (s *Session) Close() { s.servers.close() }

// try runs an input warm, or reports false if it needs a fresh process.
func (s *Session) try(ctx context.Context, input []byte, limits runner.Limits) (runner.Outcome, bool) {
	if !s.admit(input) {
		return runner.Outcome{}, false
	}
	outcome, err := s.servers.run(input)
	if err != nil {
		return runner.Outcome{}, false // the pool has logged why
	}
	if !wellWithin(outcome, limits) {
		debuglog.Fallback(ctx, "warm run", errNearLimit)
		return runner.Outcome{}, false
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.pending[string(input)] = behaviorOf(outcome)
	return outcome, true
}

// admit reports whether an input may get a warm run. The session's first input needs a fresh process, so
// that the caller learns how long one takes. So does an input that was run before, because the grader
// repeats inputs only to check whether the program is deterministic.
func (s *Session) admit(input []byte) bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	fresh := s.differs || len(s.seen) == 0 || s.seen[string(input)]
	s.seen[string(input)] = true
	return !fresh
}

// compare checks a fresh run against the warm run on the same input, if there was one.
func (s *Session) compare(ctx context.Context, input []byte, fresh runner.Outcome) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if warm, found := s.pending[string(input)]; found && warm != behaviorOf(fresh) {
		debuglog.Fallback(ctx, "warm results", fmt.Sprintf("a fresh process behaves differently on the input %.200q", input))
		s.differs = true
	}
	delete(s.pending, string(input))
}

// behavior is a hash of what a report can show of a run.
type behavior [sha256.Size]byte

func behaviorOf(o runner.Outcome) behavior {
	if o.ExitCode == 0 {
		o.Stderr = nil // debug output often has times and addresses
	}
	return sha256.Sum256(fmt.Appendf(nil, "%d %d %d %s%s", o.Ending, o.ExitCode, len(o.Stdout), o.Stdout, o.Stderr))
}

// wellWithin reports whether a run used at most about half of each limit, which leaves a margin for
// the overhead of a fresh process.
func wellWithin(o runner.Outcome, limits runner.Limits) bool {
	defaults := runner.DefaultLimits()
	return o.CPU <= cmp.Or(limits.CPU, defaults.CPU)/2 &&
		o.PeakRSS <= cmp.Or(limits.Memory, defaults.Memory)/2 &&
		o.StdoutBytes <= cmp.Or(limits.Stdout, defaults.Stdout)/2 &&
		o.StderrBytes <= cmp.Or(limits.Stderr, defaults.Stderr)
}

// sessionRunner tries a warm run before it starts a fresh process.
type sessionRunner struct {
	runner.Runner
	session *Session
}

func (r *sessionRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	if ctx.Err() != nil || !reflect.DeepEqual(spec, r.session.spec) { // the spec differs for a hidden case, for example
		return r.Runner.Run(ctx, spec, input, limits)
	}
	if outcome, ok := r.session.try(ctx, input, limits); ok {
		return outcome, nil
	}
	outcome, err := r.Runner.Run(ctx, spec, input, limits)
	if err == nil {
		r.session.compare(ctx, input, outcome)
	}
	return outcome, err
}
