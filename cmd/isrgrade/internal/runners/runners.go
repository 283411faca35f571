// Package runners opens the sandboxes in which the check and batch commands run programs.
package runners

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"sync"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/runner"
)

// Open opens the given number of runners (sandboxes) at a level of confinement.
func Open(ctx context.Context, count int, level runner.Level) ([]runner.Runner, error) {
	return OpenWith(ctx, count, AtLevel(level))
}

// Opener opens one of several runners that run concurrently.
type Opener func(context.Context) (runner.Runner, error)

// AtLevel returns an Opener for a level of confinement.
func AtLevel(level runner.Level) Opener {
	gate := new(runner.Gate)
	return func(ctx context.Context) (runner.Runner, error) {
		return runner.Open(ctx, runner.Options{Level: level, Gate: gate})
	}
}

// OpenWith opens the given number of runners, calling the Opener once for each.
func OpenWith(ctx context.Context, count int, open Opener) ([]runner.Runner, error) {
	var runners []runner.Runner
	for range count {
		one, err := open(ctx)
		if err != nil {
			Close(runners, os.Stderr)
			return nil, fmt.Errorf("set up the confinement: %w", err)
		}
		runners = append(runners, one)
	}
	return runners, nil
}

// Close closes the runners and reports any errors on the writer notes.
func Close(runners []runner.Runner, notes io.Writer) {
	for _, one := range runners {
		if err := one.Close(); err != nil {
			fmt.Fprintf(notes, "isrgrade: close a runner: %s\n", err)
		}
	}
}

// ForClass returns an Opener for grading a class, whose submissions are not trusted. On Linux and Windows,
// the Opener fails if level is runner.LevelAuto and the machine does not offer at least
// runner.LevelRestricted. If a weaker level is used anyway, because the user asked for it or because the
// system is neither Linux nor Windows, the Opener prints one warning on the writer notes.
func ForClass(level runner.Level, notes io.Writer) Opener {
	open := AtLevel(level)
	var warning sync.Once
	return func(ctx context.Context) (runner.Runner, error) {
		opened, err := open(ctx)
		if err != nil {
			return nil, err
		}
		confinement := opened.Confinement()
		if !tooWeak(level, confinement.Level, runtime.GOOS) {
			warning.Do(func() { warnIfUnprotected(notes, confinement.Level) })
			return opened, nil
		}
		weak := usage.Errorf("this machine offers only the confinement level %s (%s); give --confine %s if you trust every submission", confinement.Level, confinement.Why, confinement.Level)
		return nil, errors.Join(weak, opened.Close())
	}
}

func warnIfUnprotected(notes io.Writer, level runner.Level) {
	if level < runner.LevelRestricted {
		fmt.Fprintf(notes, "warning: files are not protected at the confinement level %s: a submission can read, change or delete "+
			"any file of yours, including hidden cases and results. Grade untrusted programs on Linux, at the level restricted or full.\n", level)
	}
}

// tooWeak reports whether an automatically chosen level is too weak for a class.
func tooWeak(asked, got runner.Level, system string) bool {
	return asked == runner.LevelAuto && (system == "linux" || system == "windows") && got < runner.LevelRestricted
}
