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

// Hosts supplies the runners in which servers run, one in each.
type Hosts struct {
	// First is the host of the first server. The caller closes it.
	First runner.Runner
	// Open, if not nil, returns a further host, which the session closes.
	Open func() (runner.Runner, error)
	// Max is the most servers that may run at once.
	Max int
}

// costFactor scales the estimated cost of another server. Starting one slows the others, and a new JVM
// is slow for many runs.
const costFactor = 4

var errOff = errors.New("warm runs have ended")

// A pool shares servers among concurrent runs. It starts with one, and adds another once runs have
// waited longer than starting it would cost, so a fast program never pays for a server it does not
// need.
type pool struct {
	ctx   context.Context
	hosts Hosts
	start func(host runner.Runner) (*server, error)

	mutex   sync.Mutex
	changed sync.Cond // a server became idle, or the pool failed
	idle    []*server
	count   int             // number of servers, including those that are starting
	opened  []runner.Runner // by hosts.Open
	off     bool
	cost    time.Duration // of a further server, estimated from the first one's start and first run
	waited  time.Duration // total wait of all runs, minus the cost of the servers added so far
}

func newPool(ctx context.Context, hosts Hosts, start func(host runner.Runner) (*server, error)) *pool {
	if hosts.Open == nil {
		hosts.Max = 1
	}
	p := &pool{ctx: ctx, hosts: hosts, start: start}
	p.changed.L = &p.mutex
	return p
}

// run runs an input on a server. After one error, all later runs fail: a program that one
// server cannot run would end the others too.
func (p *pool) run(input []byte) (runner.Outcome, error) {
	began := time.Now()
	s, err := p.acquire()
	var outcome runner.Outcome
	if err == nil {
		if outcome, err = s.run(input); err != nil {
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
	if first {
		return p.start(p.hosts.First)
	}
	host, err := p.hosts.Open()
	if err != nil {
		return nil, err
	}
	p.mutex.Lock()
	p.opened = append(p.opened, host)
	p.mutex.Unlock()
	return p.start(host)
}

// await returns an idle server, or nil if the caller is to start one.
func (p *pool) await() (s *server, first bool, err error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	for !p.off {
		if last := len(p.idle) - 1; last >= 0 {
			s, p.idle = p.idle[last], p.idle[:last]
			return s, false, nil
		}
		if p.count == 0 || p.count < p.hosts.Max && p.waited > p.cost {
			p.count, p.waited = p.count+1, p.waited-p.cost
			return nil, p.count == 1, nil
		}
		began, started := time.Now(), p.cost > 0
		p.changed.Wait()
		if started { // a second server would not have been ready sooner than the first
			p.waited += time.Since(began)
		}
	}
	return nil, false, errOff
}

// release makes a server idle after a run, or ends the warm runs after an error.
func (p *pool) release(s *server, took time.Duration, err error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	defer p.changed.Broadcast()
	if err == nil {
		p.idle, p.cost = append(p.idle, s), cmp.Or(p.cost, costFactor*took)
	} else if !p.off {
		p.off = true
		debuglog.Fallback(p.ctx, "warm runs", err)
	}
}

// close ends all servers. No run may be in progress.
func (p *pool) close() {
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
	p.off, p.idle, p.opened = true, nil, nil
}
