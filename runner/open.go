package runner

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
)

// Options configure a Runner. The zero value is ready for use.
type Options struct {
	// Level is the confinement wanted. LevelAuto takes the strongest that the
	// machine allows; any other that the machine does not allow is an error.
	Level Level
	// Executable is the program to start as the sandbox supervisor; it must call
	// RunHelperIfAsked first in main. Empty means this one.
	Executable string
	// Gate is shared by concurrent runners; nil means that there are no others.
	Gate *Gate
	// TempDir is where scratch folders are made; empty means os.TempDir.
	TempDir string
}

// Open starts what the level needs and returns a Runner for one worker.
func Open(ctx context.Context, options Options) (Runner, error) {
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("open a runner: %w", err)
	}
	opened, err := openLevel(ctx, options)
	if err != nil {
		return nil, err
	}
	if options.Level != LevelAuto || runtime.GOOS != "linux" { // otherwise it is decided later
		logLevel(ctx, opened.Confinement())
	}
	return &aloneAgain{Runner: opened, gate: cmp.Or(options.Gate, &Gate{})}, nil
}
