package warm

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"isrgrade/runner"
	"isrgrade/runner/driver"
)

// screenTimeout ends a run that probably loops. It is short, because the caller repeats such a run in a fresh process.
const screenTimeout = 500 * time.Millisecond

// firstScreenTimeout is longer, because the first run loads most of the runtime.
const firstScreenTimeout = 10 * time.Second

// A Screener is a server that runs edited forms of one program, for the search for the faulty line. Its results only select
// edits, so it goes on after a crash whose stack trace it cannot reproduce. Node.js reads the
// sources again for each run. Java's driver takes the number of an edit in a mutant schema.
type Screener struct {
	server  *server
	timeout time.Duration // the limit for the next run
}

// StartScreener starts a server, which occupies host until it is closed.
func StartScreener(ctx context.Context, host runner.Runner, launch driver.Launch, spec runner.Spec, limits runner.Limits) (*Screener, error) {
	var command driver.ServerCommand
	if launch.Warm != nil {
		command = launch.Warm(launch, spec)
	}
	if command == nil {
		return nil, errors.ErrUnsupported
	}
	serverSpec, err := command(ctx, host, writableFolders(host.Confinement().Level))
	if err != nil {
		return nil, err
	}
	serverSpec.Env = append(slices.Clip(serverSpec.Env), "ISRGRADE_SCREEN=1")
	s, err := startServer(ctx, host, serverSpec, limits)
	if err != nil {
		return nil, err
	}
	return &Screener{s, firstScreenTimeout}, nil
}

// Run runs the program on an input. Unless iterations is 0, the run fails if its loops need more iterations than
// that; see sourceedit.Syntax.WithLoopLimit. After an error, the Screener must be closed.
func (s *Screener) Run(edit, iterations int, input []byte) (runner.Outcome, error) {
	if edit == 0 { // the unedited program does not loop, so a busy machine must not fail it
		s.timeout = startTimeout
	}
	outcome, err := s.server.run(fmt.Appendf(nil, "%d\n%d\n%s", edit, iterations, input), s.timeout)
	s.timeout = screenTimeout
	return outcome, err
}

// Close stops the server, and describes how it ended.
func (s *Screener) Close() string { return s.server.stop() }
