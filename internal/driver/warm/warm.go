// Package warm avoids starting a program's runtime for each input. It keeps a server, which is Python,
// Node.js or a JVM, running in the sandbox. For each input, Python forks a child, Node.js makes a new context, and the JVM
// uses a new class loader. Such a run is called warm.
//
// A warm run can differ from a fresh process, so the caller confirms the runs that matter and starts over if one
// differs. A server keeps what it has seen, so those for secret inputs serve no other input, and never run beside a
// server that does.
package warm

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"runtime"
	"sync"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/driver"
	"isrgrade/runner"
)

var errNearLimit = errors.New("the run used more than half of a limit")

// Session gives one program warm runs for as long as they work, and then falls back to fresh processes. A nil
// Session has only fresh processes.
type Session struct {
	spec    runner.Spec
	limits  runner.Limits
	newPool func(secret bool) *pool

	mutex       sync.Mutex
	servers     *pool // nil while none is needed
	secret      bool  // whether the latest run was secret, and so are the servers
	secretEnded bool  // secret runs get fresh processes
	failed      bool  // a server has failed, so all runs do
	// served has an entry for each input that was run. It is true if a run was warm.
	served map[string]bool
}

// NewSession returns a session whose servers will run in hosts, or nil if the program cannot be
// run warm. The caller closes the session.
func NewSession(ctx context.Context, hosts Hosts, launch driver.Launch, spec runner.Spec, limits runner.Limits) *Session {
	var command driver.ServerCommand
	if launch.Warm != nil && runtime.GOOS != "windows" && !spec.Secret {
		command = launch.Warm(launch, spec)
	}
	if command == nil {
		debuglog.Fallback(ctx, "warm runs", "they need `python FILE`, `node FILE` or `java -cp FOLDER CLASS`, on Linux or macOS")
		return nil
	}
	session := &Session{spec: spec, limits: limits, served: map[string]bool{}}
	session.newPool = func(secret bool) *pool {
		return newPool(ctx, hosts, func(host runner.Runner) (*server, error) {
			defer debuglog.Phase(ctx, "start warm driver")()
			serverSpec, err := command(ctx, host, writableFolders(hosts.Level))
			if err != nil {
				return nil, err
			}
			serverSpec.Secret = secret
			return startServer(ctx, host, serverSpec, limits)
		})
	}
	return session
}

// writableFolders lists, separated by colons, the folders that a fresh process finds empty.
func writableFolders(level runner.Level) string {
	if level == runner.LevelFull {
		return ".:/tmp:/dev/shm"
	}
	return "."
}

// Wrap returns runners that run the session's program warm where they can. Secret runs and others must not
// overlap in time.
func (s *Session) Wrap(fresh []runner.Runner) []runner.Runner {
	if s == nil {
		return fresh
	}
	wrapped := make([]runner.Runner, len(fresh))
	for i := range fresh {
		wrapped[i] = &sessionRunner{Runner: fresh[i], session: s}
	}
	return wrapped
}

// Served reports whether the input had a warm run.
func (s *Session) Served(input []byte) bool {
	if s == nil {
		return false
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.served[string(input)]
}

// Exclude gives an input only fresh processes. Call it before the input is run.
func (s *Session) Exclude(input []byte) {
	if s == nil {
		return
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.served[string(input)] = false
}

// EndSecretRuns ends the servers that have seen a secret input. Later secret runs get fresh processes.
func (s *Session) EndSecretRuns() {
	if s == nil {
		return
	}
	s.secretEnded = true
	if s.secret {
		s.Close()
	}
}

// Close ends the servers, after all runs have returned.
func (s *Session) Close() {
	if s != nil && s.servers != nil {
		s.failed = s.servers.close()
		s.servers = nil
	}
}

// try runs an input warm, or reports false if it needs a fresh process.
func (s *Session) try(ctx context.Context, input []byte, secret bool, limits runner.Limits) (runner.Outcome, bool) {
	servers := s.serversFor(input, secret)
	if servers == nil {
		return runner.Outcome{}, false
	}
	outcome, err := servers.run(input)
	if err != nil {
		return runner.Outcome{}, false // the pool has logged why
	}
	if !wellWithin(outcome, limits) || outcome.Wall > cmp.Or(limits.CPU, runner.DefaultLimits().CPU) {
		debuglog.Fallback(ctx, "warm run", errNearLimit)
		return runner.Outcome{}, false
	}
	if secret {
		outcome.Stderr = nil // it could hold another secret input
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.served[string(input)] = true
	return outcome, true
}

// serversFor returns the servers that may run an input, or nil. The session's first input needs a fresh process, so
// that the caller learns how long one takes. So does an input that was run before, because the grader
// repeats inputs only to check whether the program is deterministic.
func (s *Session) serversFor(input []byte, secret bool) *pool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if secret != s.secret { // even before a fresh run, which could signal to a server that is still running
		s.Close()
		s.secret = secret
	}
	wasWarm, seen := s.served[string(input)]
	s.served[string(input)] = wasWarm
	if seen || len(s.served) == 1 || s.failed || secret && s.secretEnded {
		return nil
	}
	if s.servers == nil {
		s.servers = s.newPool(secret)
	}
	return s.servers
}

// WellWithinLimits reports whether a run used at most about half of each limit of the session.
func (s *Session) WellWithinLimits(o runner.Outcome) bool { return wellWithin(o, s.limits) }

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
	program := r.session.spec
	program.Secret = spec.Secret
	if ctx.Err() == nil && reflect.DeepEqual(spec, program) {
		if outcome, ok := r.session.try(ctx, input, spec.Secret, limits); ok {
			return outcome, nil
		}
	}
	return r.Runner.Run(ctx, spec, input, limits)
}
