package main

import (
	"context"
	"fmt"
	"os"
	"sync"
	"time"
)

// Ctrl-C and SIGTERM cancel the command's context. Blocking I/O and long computations ignore the
// context, so exitOnInterrupt ends the process. Code that must first clean up processes, temporary
// folders or partly written files delays the exit by calling [cleanup.delayExit].

const (
	// gracePeriod gives a command that noticed the interrupt time to print its own message.
	gracePeriod = 200 * time.Millisecond
	// maxExitDelay is the longest that cleanup.delayExit can delay the exit, so the process ends even
	// if cleanup is stuck.
	maxExitDelay = 5 * time.Second
)

// cleanup delays the exit after an interrupt. Each call of delayExit takes a read lock on the mutex.
// The method wait takes the write lock just before the exit and keeps it, so that no new work can start.
type cleanup struct{ mutex sync.RWMutex }

// delayExit keeps an interrupt from ending the process until the returned function is called. The caller
// must finish its work quickly, or stop when its context is canceled.
func (c *cleanup) delayExit() (release func()) {
	c.mutex.RLock()
	return c.mutex.RUnlock
}

// wait blocks until no call of delayExit has been in effect for gracePeriod, or until maxExitDelay has passed.
func (c *cleanup) wait() {
	const tick = 10 * time.Millisecond
	var idle time.Duration
	for deadline := time.Now().Add(maxExitDelay); time.Now().Before(deadline); time.Sleep(tick) {
		if !c.mutex.TryLock() {
			idle = 0
			continue
		}
		if idle += tick; idle >= gracePeriod {
			return
		}
		c.mutex.Unlock()
	}
}

// exitOnInterrupt ends the process soon after ctx is canceled.
func exitOnInterrupt(ctx context.Context, c *cleanup) {
	<-ctx.Done()
	c.wait()
	time.AfterFunc(gracePeriod, func() { os.Exit(statusInterrupted) }) // in case the write below blocks
	fmt.Fprintln(os.Stderr, "isrgrade: interrupted")
	os.Exit(statusInterrupted)
}
