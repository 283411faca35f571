package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/history"
	"isrgrade/cmd/isrgrade/internal/program"
)

// watch checks a program each time it is saved. An interrupt is the normal way to stop, so
// the exit status is that of the last check.
func (c *console) watch(ctx *cli.Context, settings checkSettings) error {
	saved, err := history.Watch(ctx.Context, settings.program)
	if err != nil {
		return err
	}
	for {
		var failure error
		more, changed := false, make(chan struct{})
		go func() {
			defer close(changed)
			failure, more = <-saved // an interrupt closes it
		}()
		last := c.checkOnce(ctx, settings, changed)
		if ctx.Err() != nil {
			return last
		}
		if last != nil && !errors.Is(last, errNotPassed) {
			fmt.Fprintf(c.err, "isrgrade: %s\n", message(ctx.Context, last))
		}
		// This ends the summary, which must stay the last thing on the screen.
		fmt.Fprintf(c.err, "  waiting until %s is saved (Ctrl-C to stop)\n", program.Name(settings.program))
		if <-changed; ctx.Err() != nil {
			return last
		}
		if failure != nil || !more {
			return failure
		}
		fmt.Fprintf(c.err, "\n--- saved at %s ---\n", time.Now().Format(time.TimeOnly))
	}
}
