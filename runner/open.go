package runner

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
)

// Options configure a Runner. The zero value is ready for use.
type Options struct {
	// Level is the requested level of confinement. LevelAuto selects the strongest level that the
	// machine allows. Requesting a level that the machine does not allow is an error.
	Level Level
	// Known, if set, is the [Runner.Confinement] of another runner with the same Level. The new runner then gets that
	// level without a trial, which would start a sandbox.
	Known Confinement
	// Executable is the program to start as the supervisor, the process that sets up the sandbox and
	// enforces the limits. It must be a Go program that imports this package. If Executable is empty,
	// the current executable is used.
	Executable string
	// Gate is the lock that all concurrent runners share. It may be nil if there is only one runner.
	Gate *Gate
	// TempDir is where the programs' temporary working folders are created; empty means os.TempDir.
	TempDir string
}

// Open returns a Runner that confines programs at options.Level. Each worker goroutine needs its own
// Runner. LevelAuto may end at LevelNone, as it does on macOS and Windows; to get an error instead, request a level.
func Open(ctx context.Context, options Options) (Runner, error) {
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("open a runner: %w", err)
	}
	opened, err := openLevel(ctx, options)
	if err != nil {
		return nil, err
	}
	// With LevelAuto on Linux, the level is chosen and logged only when the Runner is first used.
	if options.Level != LevelAuto || runtime.GOOS != "linux" {
		logLevel(ctx, opened.Confinement())
	}
	return &retryRunner{Runner: opened, gate: cmp.Or(options.Gate, &Gate{})}, nil
}
