package console

import (
	"context"
	"fmt"
	"os"
	"time"

	"isrgrade/cmd/isrgrade/internal/exit"
)

// Ctrl-C and SIGTERM cancel the command's context. Blocking I/O and long computations ignore the
// context, so ExitOnInterrupt ends the process. Code that must first clean up processes, temporary
// folders or partly written files delays the exit by calling [Console.DelayExit].

const (
	// gracePeriod gives a command that noticed the interrupt time to print its own message.
	gracePeriod = 200 * time.Millisecond
	// maxExitDelay is the longest that Console.DelayExit can delay the exit, so the process ends even
	// if cleanup is stuck.
	maxExitDelay = 5 * time.Second
)

// DelayExit keeps an interrupt from ending the process until the returned function is called. The caller
// must finish its work quickly, or stop when its context is canceled.
func (c *Console) DelayExit() (release func()) {
	c.exiting.RLock()
	return c.exiting.RUnlock
}

// waitForCleanup blocks until no call of DelayExit has been in effect for gracePeriod, or until maxExitDelay has passed.
func (c *Console) waitForCleanup() {
	const tick = 10 * time.Millisecond
	var idle time.Duration
	for deadline := time.Now().Add(maxExitDelay); time.Now().Before(deadline); time.Sleep(tick) {
		if !c.exiting.TryLock() {
			idle = 0
			continue
		}
		if idle += tick; idle >= gracePeriod {
			return
		}
		c.exiting.Unlock()
	}
}

// ExitOnInterrupt ends the process soon after ctx is canceled.
func (c *Console) ExitOnInterrupt(ctx context.Context) {
	<-ctx.Done()
	c.waitForCleanup()
	time.AfterFunc(gracePeriod, func() { os.Exit(exit.Interrupted) }) // in case the write below blocks
	fmt.Fprintln(os.Stderr, "isrgrade: interrupted")
	os.Exit(exit.Interrupted)
}
