package console

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/runner"
)

// Opener opens one of several runners (sandboxes) that run concurrently.
type Opener func(context.Context) (runner.Runner, error)

// NewOpener returns an Opener for a level of confinement.
func NewOpener(level runner.Level) Opener {
	// The runners share a gate, with which one of them can pause the others while it repeats a run that timed out.
	gate := new(runner.Gate)
	return func(ctx context.Context) (runner.Runner, error) {
		return runner.Open(ctx, runner.Options{Level: level, Gate: gate})
	}
}

// NewClassOpener returns an Opener for a class, whose submissions are not trusted. The opener fails
// if the level is [tooWeak]. If it uses a level that does not protect files, it writes one warning to log.
func NewClassOpener(level runner.Level, log io.Writer) Opener {
	open := NewOpener(level)
	var warning sync.Once
	return func(ctx context.Context) (runner.Runner, error) {
		r, err := open(ctx)
		if err != nil {
			return nil, err
		}
		got := r.Confinement()
		if tooWeak(level, got.Level) {
			err := usage.Errorf("this machine offers only the confinement level %s (%s); give --confine %s if you trust every submission", got.Level, got.Why, got.Level)
			return nil, errors.Join(err, r.Close())
		}
		warning.Do(func() { warnIfUnprotected(log, got.Level) })
		return r, nil
	}
}

// tooWeak reports whether an automatically chosen level is too weak for a class. Only Linux can offer
// runner.LevelRestricted, so on other systems the instructor must always choose a level.
func tooWeak(requested, got runner.Level) bool {
	return requested == runner.LevelAuto && got < runner.LevelRestricted
}

func warnIfUnprotected(log io.Writer, level runner.Level) {
	if level < runner.LevelRestricted {
		fmt.Fprintf(log, "warning: files are not protected at the confinement level %s: a submission can read, change or delete "+
			"any file of yours, including hidden cases and results. Grade untrusted programs on Linux, at the level restricted or full.\n", level)
	}
}

// OpenRunners opens count runners, or none if one of them fails.
func (c *Console) OpenRunners(ctx context.Context, count int, open Opener) ([]runner.Runner, error) {
	var runners []runner.Runner
	for range count {
		r, err := open(ctx)
		if err != nil {
			c.CloseRunners(runners)
			return nil, fmt.Errorf("set up the confinement: %w", err)
		}
		runners = append(runners, r)
	}
	return runners, nil
}

// CloseRunners closes the runners and prints any errors.
func (c *Console) CloseRunners(runners []runner.Runner) {
	for _, r := range runners {
		if err := r.Close(); err != nil {
			fmt.Fprintf(c.Stderr, "isrgrade: close a runner: %s\n", err)
		}
	}
}

// WarmOpener returns a value for grader.Options.OpenWarm, which opens the runner for an interpreter that is kept running for
// many cases. Such a runner must not share the [runner.Gate] of the ordinary runners. A runner that repeats a timed-out run
// waits at the gate until the others are idle, and the interpreter runs until grading ends.
func WarmOpener(ctx context.Context, level runner.Level) func(runner.Confinement) (runner.Runner, error) {
	return func(known runner.Confinement) (runner.Runner, error) {
		return runner.Open(ctx, runner.Options{Level: level, Known: known})
	}
}
