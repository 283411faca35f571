//go:build unix

package warm

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"isrgrade/internal/debuglog"
	"isrgrade/runner"
)

// closeCounter is a host that counts how often it is closed.
type closeCounter struct {
	*fakeHost
	closed int
}

func (c *closeCounter) Close() error { c.closed++; return nil }

func TestPoolAddsServersForWaitingRunsUpToItsMaximum(t *testing.T) {
	second := &closeCounter{fakeHost: newFakeHost()}
	hosts := Hosts{First: newFakeHost(), Max: 2, Open: func() (runner.Runner, error) { return second, nil }}
	session := NewSession(t.Context(), hosts, pythonLaunch(pythonSpec("/python", "/main.py")), pythonSpec("/python", "/main.py"), runner.Limits{})
	p := session.newPool()
	session.servers = p
	one, err := p.acquire()
	if err != nil {
		t.Fatal(err)
	}
	p.cost, p.waited = time.Second, time.Hour
	two, err := p.acquire() // while the first is busy
	if err != nil || two == one {
		t.Fatalf("got the first server again, or %v", err)
	}
	time.AfterFunc(time.Millisecond, func() { p.release(one, 0, nil) })
	if three, err := p.acquire(); err != nil || three != one {
		t.Fatalf("got a third server, or %v", err)
	}
	p.release(one, 0, nil)
	p.release(two, 0, nil)
	if session.Close(); second.closed != 1 {
		t.Errorf("the second host was closed %d times", second.closed)
	}
}

// brokenHost is a host whose driver fails, before or after its greeting.
type brokenHost struct{ *fakeHost }

func (b brokenHost) Run(_ context.Context, spec runner.Spec, _ []byte, _ runner.Limits) (runner.Outcome, error) {
	fmt.Fprint(spec.Stdin, b.greeting)
	return runner.Outcome{ExitCode: 1, Stderr: []byte("NameError: oops")}, nil
}

func TestFailedDriverIsLoggedWithItsStandardError(t *testing.T) {
	for _, greeting := range []string{"", "ready\n"} {
		var log strings.Builder
		hosts := Hosts{First: brokenHost{&fakeHost{greeting: greeting}}}
		session := NewSession(debuglog.NewContext(t.Context(), &log), hosts, pythonLaunch(pythonSpec("/python", "/main.py")), pythonSpec("/python", "/main.py"), runner.Limits{})
		_, err := session.newPool().run(nil, maxLifetime)
		if err == nil || !strings.Contains(log.String(), "NameError: oops") {
			t.Errorf("after %q: the error is %v, and the log %q", greeting, err, log.String())
		}
		session.Close()
	}
}
