package warm

import (
	"context"
	"slices"
	"sync"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/driver"
)

// A Recompiler keeps one javac running for the builds of edited copies of one program, which makes all but the first
// several times faster. The compiler has the sandbox of a build, and runs no code of the program.
type Recompiler struct {
	Java    string // the command that starts a JVM
	Sources string // the folder of the original program, which the compiler may read
	Root    string // the folder below which the builds write
	// Host is a runner that only the compiler uses. If it is nil, the compiler borrows the first runner of
	// [Recompiler.Wrap], and ends whenever that is needed for another run.
	Host runner.Runner

	mutex  sync.Mutex
	server *server
	failed bool
}

// Wrap returns a replacement for each of the runners, which passes the calls of javac on to the compiler.
func (c *Recompiler) Wrap(runners []runner.Runner) []runner.Runner {
	wrapped := slices.Clone(runners)
	for i, r := range runners {
		if i == 0 || c.Host != nil {
			wrapped[i] = &compilingRunner{r, c}
		}
	}
	return wrapped
}

// Stop ends the compiler's JVM, and so frees its runner.
func (c *Recompiler) Stop() {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.server != nil {
		c.server.stop()
		c.server = nil
	}
}

// compile reports false if the build needs a process of its own. After the compiler has failed once, all builds do.
func (c *Recompiler) compile(
	ctx context.Context, host runner.Runner, call driver.JavacCall, limits runner.Limits,
) (outcome runner.Outcome, ok bool) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.failed {
		return outcome, false
	}
	err := c.start(ctx, host, call, limits)
	if err == nil {
		outcome, err = c.server.run(call.Request(), limits.Wall)
	}
	if err != nil {
		debuglog.Fallback(ctx, "one compiler for all builds", err)
		c.failed = true
	}
	outcome.Stderr = call.Messages(outcome.Stderr)
	return outcome, err == nil
}

func (c *Recompiler) start(ctx context.Context, host runner.Runner, call driver.JavacCall, limits runner.Limits) error {
	if c.server != nil {
		return nil
	}
	spec, err := call.Server(ctx, host, c.Java)
	if err != nil {
		return err
	}
	spec.Read, spec.Write = append(slices.DeleteFunc(spec.Read, c.isInRoot), c.Sources), []string{c.Root}
	c.server, err = startServer(ctx, host, spec, limits)
	return err
}

func (c *Recompiler) isInRoot(path string) bool { return osfile.Within(path, c.Root) }

// A compilingRunner tries the compiler of a [Recompiler] before it starts a process.
type compilingRunner struct {
	runner.Runner
	compiler *Recompiler
}

func (r *compilingRunner) Run(
	ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits,
) (runner.Outcome, error) {
	c := r.compiler
	if call, isJavac := driver.ParseJavac(spec); isJavac && slices.ContainsFunc(spec.Write, c.isInRoot) {
		host := c.Host
		if host == nil {
			host = r.Runner
		}
		if outcome, ok := c.compile(ctx, host, call, limits); ok {
			return outcome, nil
		}
	}
	if c.Host == nil {
		c.Stop()
	}
	return r.Runner.Run(ctx, spec, input, limits)
}
