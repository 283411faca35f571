package locate

import (
	"bufio"
	"context"
	"embed"
	"encoding/json"
	"fmt"
	"runtime"
	"strings"
	"sync"

	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/driver"
)

//go:embed python/*.py
var pythonFiles embed.FS

const (
	maxPythonRequest = 16 << 20
	maxPythonAnswer  = 64 << 10
	// driverShare is the fraction of the search's wall time during which the driver (see [Python]) may start runs of the
	// program. The rest is left for the driver to start up, finish its last run and print its answer.
	driverShare = 0.9
)

// Python is a search for the fault in a Python program. It uses the driver, a Python script that is
// embedded from the subfolder python. The driver runs once in the sandbox, where it lists and runs small
// edits of the program.
type Python struct {
	Spec   runner.Spec
	Launch driver.Launch // Spec.Argv, split into the interpreter, main file and arguments
	Folder string        // the folder that holds the copy of the program
	Goal
}

// Search returns what it finds before the deadline of ctx, and within its CPU time.
// It finds nothing unless the program is run as `python FILE` or `python -m MODULE`.
func (p Python) Search(ctx context.Context, r runner.Runner) Findings {
	defer debuglog.Phase(ctx, "search Python program")()
	if _, ok := p.Launch.PythonArgs(); !ok {
		debuglog.Fallback(ctx, "Python search", "the command does not run a file or module directly")
		return Findings{}
	}
	edits, answer, err := p.runDriver(ctx, r)
	var found Findings
	if err == nil {
		found, err = readAnswer(answer)
	}
	if err != nil && ctx.Err() == nil {
		debuglog.Fallback(ctx, "Python search", err)
		return Findings{Note: failedNote}
	}
	found.Locations = edits
	return found
}

// runDriver runs the driver. It returns the locations of the edits that fix the program, and the driver's standard output,
// which is a [pythonAnswer] in JSON. It logs the driver's standard error.
func (p Python) runDriver(ctx context.Context, r runner.Runner) ([]result.Location, []byte, error) {
	budget := timeLeft(ctx)
	ctx, cancel := context.WithTimeout(ctx, budget)
	defer cancel()
	request, err := json.Marshal(p.request(r.Confinement().Level, driverShare*budget.Seconds()))
	if err != nil {
		return nil, nil, err
	}
	if len(request) > maxPythonRequest {
		return nil, nil, fmt.Errorf("the cases take %d bytes; the limit is %d", len(request), maxPythonRequest)
	}
	spec, limits := p.Spec, p.Limits
	argv, modules := driver.PythonFromStdin(p.Launch.Interpreter, pythonModules()...)
	spec.Argv, request = argv, append(modules, request...)
	if runtime.GOOS == "windows" {
		// The driver lets an edited program write in its working folder, and spec.Dir may be the user's own folder.
		spec.Dir = ""
	}
	// Set the time limits beyond the deadline, so that the deadline ends the run first. If a limit ended
	// it, the runner would run the whole search again.
	limits.CPU, limits.Wall, limits.Patience, limits.Stdout = budget+Budget, budget+Budget, 0, maxPythonAnswer
	edits, outcome, err := p.runWithSocket(ctx, r, spec, request, limits)
	for line := range strings.Lines(string(outcome.Stderr)) {
		debuglog.Log(ctx, "Python search", "stderr", strings.TrimSuffix(line, "\n"))
	}
	if err == nil && (outcome.Ending != runner.Exited || outcome.ExitCode != 0) {
		err = fmt.Errorf("the driver failed: %s, exit code %d, signal %q", outcome.Ending, outcome.ExitCode, outcome.Signal)
	}
	return edits, outcome.Stdout, err
}

// runWithSocket runs the driver with a socket as its standard input. It sends the request over the socket, and
// then searches for a fix, with the driver as the source of edits.
func (p Python) runWithSocket(ctx context.Context, r runner.Runner, spec runner.Spec, request []byte, limits runner.Limits) (edits []result.Location, outcome runner.Outcome, err error) {
	ours, theirs, err := driver.SocketPair()
	if err != nil {
		return nil, runner.Outcome{}, err
	}
	var searching sync.WaitGroup
	searching.Go(func() {
		defer ours.Close() // otherwise the driver could wait forever for the next message
		_, err := ours.Write(append(request, '\n'))
		if err == nil {
			source := &pythonSource{folder: p.Folder, files: sources{}, in: bufio.NewReader(ours), out: ours}
			edits, err = source.search(ctx, p.Goal)
		}
		debuglog.Log(ctx, "Python search", "ended", err)
	})
	spec.Stdin = theirs
	outcome, err = r.Run(ctx, spec, nil, limits)
	_ = theirs.Close()
	_ = ours.Close() // unblocks the goroutine above if it still waits for the driver
	searching.Wait()
	return edits, outcome, err
}

// pythonModules returns the modules of the driver, each after those that it imports.
func pythonModules() []driver.Module {
	var modules []driver.Module
	for _, name := range []string{"version", "guard", "timer", "edits", "run", "coverage", "patch", "fixes", "main"} {
		text, _ := pythonFiles.ReadFile("python/locate_" + name + ".py") // cannot fail, since the files are embedded
		modules = append(modules, driver.Module{Name: "locate_" + name, Source: string(text)})
	}
	return modules
}
