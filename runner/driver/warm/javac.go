package warm

import (
	"context"

	"isrgrade/runner"
	"isrgrade/runner/driver"
)

// A Recompiler is a runner for a build that is repeated with other sources, but the same command. If that command is javac, it
// keeps the compiler's JVM running, which makes the later builds several times faster. The JVM has the sandbox of the build.
type Recompiler struct {
	runner.Runner
	Java string // the command that starts a JVM; it need not be set for other languages

	server *server
	failed bool
}

// Run implements [runner.Runner].
func (c *Recompiler) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	if !c.failed {
		outcome, err := c.compile(ctx, spec, limits)
		if err == nil {
			return outcome, nil
		}
		c.Stop()
		c.failed = true
	}
	return c.Runner.Run(ctx, spec, input, limits)
}

func (c *Recompiler) compile(ctx context.Context, spec runner.Spec, limits runner.Limits) (runner.Outcome, error) {
	if c.server == nil {
		serverSpec, err := driver.JavacServer(ctx, c.Runner, c.Java, spec)
		if err == nil {
			c.server, err = startServer(ctx, c.Runner, serverSpec, limits)
		}
		if err != nil {
			return runner.Outcome{}, err
		}
	}
	return c.server.run(nil, limits.Wall)
}

// Stop ends the compiler's JVM, and so frees the runner.
func (c *Recompiler) Stop() {
	if c.server != nil {
		c.server.stop()
		c.server = nil
	}
}
