package warm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"isrgrade/internal/debuglog"
	"isrgrade/runner"
)

// Hosts supplies the runners in which servers run. A server is a long-lived interpreter or JVM that
// runs the program on one input after another; these are the warm runs. Each server needs a runner of its
// own, its host.
type Hosts struct {
	// First, if not nil, is the host of the first server. The caller closes it.
	First runner.Runner
	// Open creates a further runner when the [Session] wants to start a server and First is nil or taken. The Session closes
	// that runner. If Open is nil, only First is used.
	Open func() (runner.Runner, error)
	// Max is the maximum number of servers that may run at once.
	Max int
	// Level is the sandbox's confinement level for ordinary runs, in which the program starts as a fresh process. A
	// host with a different level is not used.
	Level runner.Level
}

// costFactor is multiplied by the time that the first server took to start and run one input, to estimate
// the cost of another server. The factor exceeds 1 because starting a server slows the others down, and
// because a new JVM is slow for its first many runs.
const costFactor = 4

var errDisabled = errors.New("warm runs have ended")

// A pool shares servers, the long-lived interpreters or JVMs of one program, among concurrent runs. It starts with one
// server, and adds another once runs have waited for an idle server longer than starting a new one would take. A fast
// program therefore never pays for starting a server that it does not need.
type pool struct {
	ctx   context.Context
	hosts Hosts
	start func(host runner.Runner) (*server, error)

	mutex    sync.Mutex
	changed  sync.Cond // is broadcast when a server becomes idle or the pool is disabled
	idle     []*server
	count    int             // number of servers, including those that are starting
	opened   []runner.Runner // the hosts that hosts.Open has returned
	disabled bool
	cost     time.Duration // the estimated cost of adding a server; see costFactor
	waited   time.Duration // the total time that runs have waited for a server, minus the cost of the servers added so far
}

func newPool(ctx context.Context, hosts Hosts, start func(host runner.Runner) (*server, error)) *pool {
	if hosts.Open == nil {
		hosts.Max = 1
	}
	p := &pool{ctx: ctx, hosts: hosts, start: start}
	p.changed.L = &p.mutex
	return p
}

// run runs the program on one input in one of the servers. After an error other than [errTimeout], all later calls
// fail too, because a program that made one server exit would do the same to the others.
func (p *pool) run(input []byte, timeout time.Duration) (runner.Outcome, error) {
	began := time.Now()
	s, err := p.acquire()
	var outcome runner.Outcome
	if err == nil {
		if outcome, err = s.run(input, timeout); err != nil {
			err = fmt.Errorf("%w; the driver: %s", err, s.stop())
		}
	}
	p.release(s, time.Since(began), err)
	return outcome, err
}

// acquire returns an idle server or a new one.
func (p *pool) acquire() (*server, error) {
	s, first, err := p.await()
	if s != nil || err != nil {
		return s, err
	}
	host := p.hosts.First
	if !first || host == nil {
		if host, err = p.hosts.Open(); err != nil {
			return nil, err
		}
		p.mutex.Lock()
		p.opened = append(p.opened, host)
		p.mutex.Unlock()
	}
	if level := host.Confinement().Level; level != p.hosts.Level {
		return nil, fmt.Errorf("the host has the confinement level %s", level)
	}
	return p.start(host)
}

// await waits until a server is idle, and returns it. If the pool should grow instead, await returns a nil server and
// the caller must start one; first then reports whether that is the pool's first server.
func (p *pool) await() (s *server, first bool, err error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	for !p.disabled {
		if last := len(p.idle) - 1; last >= 0 {
			s, p.idle = p.idle[last], p.idle[:last]
			return s, false, nil
		}
		if p.count == 0 || p.count < p.hosts.Max && p.waited > p.cost {
			p.count, p.waited = p.count+1, p.waited-p.cost
			return nil, p.count == 1, nil
		}
		began, firstRunDone := time.Now(), p.cost > 0
		p.changed.Wait()
		// Count a wait only after the first run has finished. Until then the runs are waiting for the first
		// server to start, and a second server would start no faster.
		if firstRunDone {
			p.waited += time.Since(began)
		}
	}
	return nil, false, errDisabled
}

// release returns a server to the pool after a run of the given duration. After a timeout it makes room for a new
// server instead. After any other error it disables the pool, so that all later runs fail too.
func (p *pool) release(s *server, took time.Duration, err error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	defer p.changed.Broadcast()
	switch {
	case err == nil:
		p.idle, p.cost = append(p.idle, s), cmp.Or(p.cost, costFactor*took)
	case errors.Is(err, errTimeout):
		p.count--
	case !p.disabled:
		p.disabled = true
		debuglog.Fallback(p.ctx, "warm runs", err)
	}
}

// close ends all servers, and reports whether one had failed. No run may be in progress.
func (p *pool) close() (failed bool) {
	var stopping sync.WaitGroup
	for _, s := range p.idle {
		stopping.Go(func() { s.stop() })
	}
	stopping.Wait()
	for _, host := range p.opened {
		if err := host.Close(); err != nil {
			debuglog.Log(p.ctx, "close a warm runner", "error", err)
		}
	}
	failed, p.disabled, p.idle, p.opened = p.disabled, true, nil, nil
	return failed
}
