// Package warm avoids starting a program's runtime for each input. It keeps a server, which is Python,
// Node.js or a JVM, running in the sandbox. For each input, Python forks a child, Node.js makes a new context, and the JVM
// uses a new class loader. Such a run is called warm.
//
// A warm run can give a different result than a fresh process. The caller therefore repeats the important runs in fresh
// processes, and grades the program again if a result differs.
//
// A secret input is one that must not leak to other runs, such as a hidden case; see runner.Spec.Secret. A server's
// memory may retain earlier inputs, and any process of the program might signal to it. So every server that is alive
// when a secret input starts becomes secret, and ends with its sandbox before any other input runs.
package warm

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"sync"
	"time"

	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/driver"
)

var errNearLimit = errors.New("the run used more than half of a limit")

// Session manages the warm runs of one program, in which a long-lived server runs the program on many inputs. Once a
// server fails, the session starts a fresh process for each run instead. A nil Session is valid, and always uses fresh
// processes.
type Session struct {
	spec    runner.Spec
	limits  runner.Limits
	newPool func() *pool

	mutex       sync.Mutex
	runTimeout  time.Duration // the limit for one warm run
	servers     *pool         // nil until a run needs a server, and after Close
	secret      bool          // whether the latest input was secret; the current servers are then secret too
	secretEnded bool          // EndSecretRuns was called, so secret inputs run in fresh processes
	failed      bool          // a server has failed, so all further inputs run in fresh processes
	// ranWarm has an entry for each input that was run or excluded. The value is true if the input had a warm run.
	ranWarm map[string]bool
}

// NewSession returns a session whose servers will run in hosts, or nil if the program cannot be
// run warm. The caller closes the session.
func NewSession(ctx context.Context, hosts Hosts, launch driver.Launch, spec runner.Spec, limits runner.Limits) *Session {
	var command driver.ServerCommand
	if launch.Warm != nil && !spec.Secret {
		command = launch.Warm(launch, spec)
	}
	if command == nil {
		debuglog.Fallback(ctx, "warm runs",
			"they need `node FILE`, `java -cp FOLDER CLASS` or, except on Windows, `python FILE` or `python -m MODULE`")
		return nil
	}
	session := &Session{spec: spec, limits: limits, runTimeout: runTimeout, ranWarm: map[string]bool{}}
	session.newPool = func() *pool {
		return newPool(ctx, hosts, func(host runner.Runner) (*server, error) {
			defer debuglog.Phase(ctx, "start warm driver")()
			serverSpec, err := command(ctx, host, writableFolders(hosts.Level))
			if err != nil {
				return nil, err
			}
			return startServer(ctx, host, serverSpec, limits)
		})
	}
	return session
}

// writableFolders lists, separated by colons, the temporary folders that a program can write to at the given
// confinement level. A fresh process finds them empty, so a server must check that no warm run leaves files there.
func writableFolders(level runner.Level) string {
	if level == runner.LevelFull {
		return ".:/tmp:/dev/shm"
	}
	return "."
}

// Wrap returns a replacement for each of the given runners. A replacement runs the session's program in a server if it
// can, and otherwise passes the run on to the original runner. The caller must not run secret and non-secret inputs
// (see runner.Spec.Secret) at the same time, because switching back from secret inputs stops the servers.
//
// An input that was run before gets a fresh process, so that the caller can check its result.
func (s *Session) Wrap(fresh []runner.Runner) []runner.Runner { return s.wrap(fresh, false) }

// WrapWithRepeats is like [Session.Wrap], but an input that has had a warm run may have another.
func (s *Session) WrapWithRepeats(fresh []runner.Runner) []runner.Runner { return s.wrap(fresh, true) }

func (s *Session) wrap(fresh []runner.Runner, mayRepeat bool) []runner.Runner {
	if s == nil {
		return fresh
	}
	wrapped := make([]runner.Runner, len(fresh))
	for i := range fresh {
		wrapped[i] = &sessionRunner{Runner: fresh[i], session: s, mayRepeat: mayRepeat}
	}
	return wrapped
}

// RanWarm reports whether the program was run on the input in a server, rather than only in fresh processes.
func (s *Session) RanWarm(input []byte) bool {
	if s == nil {
		return false
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.ranWarm[string(input)]
}

// Exclude makes every further run of the given input use a fresh process instead of a server.
func (s *Session) Exclude(input []byte) {
	if s == nil {
		return
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if _, seen := s.ranWarm[string(input)]; !seen {
		s.ranWarm[string(input)] = false
	}
}

// EndSecretRuns stops the servers if they are secret, as they are after a hidden case. Later runs of secret inputs use
// fresh processes.
func (s *Session) EndSecretRuns() {
	if s == nil {
		return
	}
	s.secretEnded = true
	if s.secret {
		s.Close()
	}
}

// Close stops the session's servers. It must not be called while a run is in progress.
func (s *Session) Close() {
	if s != nil && s.servers != nil {
		s.failed = s.servers.close() || s.failed
		s.servers = nil
	}
}

// try runs the program on an input in a server. After an error, the caller must use a fresh process instead: no server
// may run the input, the server failed, or the run came close to a limit.
func (s *Session) try(
	ctx context.Context, input []byte, secret, mayRepeat bool, limits runner.Limits,
) (runner.Outcome, error) {
	servers, timeout := s.serversFor(input, mayRepeat)
	if servers == nil {
		return runner.Outcome{}, errDisabled
	}
	outcome, err := servers.run(input, timeout)
	if err != nil {
		return outcome, err
	}
	if !wellWithin(outcome, limits) || outcome.Wall > cmp.Or(limits.CPU, runner.DefaultLimits().CPU) {
		debuglog.Fallback(ctx, "warm run", errNearLimit)
		return runner.Outcome{}, errNearLimit
	}
	if secret {
		// The server has seen other secret inputs, which the program could leak through its standard error.
		outcome.Stderr = nil
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.ranWarm[string(input)] = true
	return outcome, nil
}

// judgeTimeout decides how to go on after a warm run has timed out, given the fresh run of the same input. If that
// needed little CPU time, the machine is probably busy. Fresh processes would then only add to its load, so the warm
// runs go on with a longer limit.
func (s *Session) judgeTimeout(ctx context.Context, warm, fresh runner.Outcome) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if warm.Wall < busyRunTimeout && fresh.Ending == runner.Exited && fresh.CPU < runTimeout {
		s.runTimeout = busyRunTimeout
		return
	}
	s.failed = true
	debuglog.Fallback(ctx, "warm runs", errTimeout)
}

// beginRun must precede each run, even one in a fresh process, which could pass information to a server by signals. It
// stops the secret servers unless the run is secret too.
func (s *Session) beginRun(secret bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if s.secret && !secret {
		s.Close()
	}
	s.secret = secret
}

// serversFor returns the pool of servers that may run an input, and the time limit of that run. The pool is nil if the
// input needs a fresh process. The session's first input needs one, so that the caller learns how long a fresh process
// takes. So does an input that was run before, unless mayRepeat is set and that run was warm.
func (s *Session) serversFor(input []byte, mayRepeat bool) (*pool, time.Duration) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	wasWarm, seen := s.ranWarm[string(input)]
	s.ranWarm[string(input)] = wasWarm
	if seen && !(mayRepeat && wasWarm) || len(s.ranWarm) == 1 || s.failed || s.secret && s.secretEnded {
		return nil, 0
	}
	if s.servers == nil {
		s.servers = s.newPool()
	}
	return s.servers, s.runTimeout
}

// WellWithinLimits reports whether a run used at most half of the session's limits on CPU time, memory and standard output,
// and kept the limit on standard error.
func (s *Session) WellWithinLimits(o runner.Outcome) bool { return wellWithin(o, s.limits) }

// wellWithin is [Session.WellWithinLimits] for the given limits. The unused half leaves a margin for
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
	session   *Session
	mayRepeat bool // see [Session.WrapWithRepeats]
}

func (r *sessionRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	r.session.beginRun(spec.Secret)
	program := r.session.spec
	program.Secret = spec.Secret
	if ctx.Err() != nil || !reflect.DeepEqual(spec, program) {
		return r.Runner.Run(ctx, spec, input, limits)
	}
	warm, warmErr := r.session.try(ctx, input, spec.Secret, r.mayRepeat, limits)
	if warmErr == nil {
		return warm, nil
	}
	fresh, err := r.Runner.Run(ctx, spec, input, limits)
	if errors.Is(warmErr, errTimeout) {
		r.session.judgeTimeout(ctx, warm, fresh)
	}
	return fresh, err
}
