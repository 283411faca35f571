package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/history"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/runner/toolchain"
)

// watch checks a program each time it is saved. An interrupt is the normal way to stop, so
// the exit status is that of the last check.
func (c *console) watch(ctx *cli.Context, submission toolchain.Submission, settings checkSettings) error {
	saved, err := history.Watch(ctx.Context, submission)
	if err != nil {
		return err
	}
	waiting := func(problem error) {
		if ctx.Err() != nil {
			return
		}
		if problem != nil && !errors.Is(problem, errNotPassed) {
			fmt.Fprintf(c.err, "isrgrade: %s\n", message(ctx.Context, problem))
		}
		fmt.Fprintf(c.err, "\nwaiting until %s is saved (Ctrl-C to stop)\n", program.Name(submission))
	}
	for {
		last := c.checkOnce(ctx, submission, settings, waiting)
		if ctx.Err() != nil {
			return last
		}
		select {
		case <-ctx.Done():
			return last
		case err, more := <-saved:
			if err != nil || !more {
				return err
			}
		}
		fmt.Fprintf(c.err, "\n--- saved at %s ---\n", time.Now().Format(time.TimeOnly))
	}
}
