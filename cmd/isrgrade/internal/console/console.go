// Package console has what is passed to every command: the standard streams, the handling of interrupts, and the runners.
package console

import (
	"io"
	"sync"

	"github.com/urfave/cli/v2"
)

// Version is the release. The Makefile reads it from this line to name the archives.
const Version = "3.2.0"

// TokenVariable is the environment variable with the user's token for Moodle.
const TokenVariable = "MOODLE_TOKEN"

// A Console holds the standard streams and the state of one run of isrgrade.
type Console struct {
	Stdin  io.Reader
	Stdout io.Writer // results, traces and reports
	Stderr io.Writer // progress, notes and errors
	Args   []string  // the command line, with a command's flags before its arguments
	Commit string    // the Git commit that the executable was built from, or ""

	MoodleToken string // the value of TokenVariable, which is no longer in the environment; see [TakeToken]

	// Each call of DelayExit takes a read lock on exiting. After an interrupt, waitForCleanup takes the write lock and
	// keeps it, so that no new work can start.
	exiting sync.RWMutex
}

// Action returns the action of a command whose steps are in run.
func (c *Console) Action(run func(*Console, *cli.Context) error) cli.ActionFunc {
	return func(ctx *cli.Context) error { return run(c, ctx) }
}
