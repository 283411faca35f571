package warm

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"time"

	"isrgrade/runner"
	"isrgrade/runner/driver"
)

const (
	startTimeout = time.Minute     // a busy machine may need most of it
	runTimeout   = 2 * time.Second // the limit for one run; a slower program gains nothing from a server
	// busyRunTimeout is the limit for one run once a fresh process has shown that the program itself is not slow.
	busyRunTimeout = 30 * time.Second
	exitTimeout    = 200 * time.Millisecond
	maxLifetime    = 10 * time.Minute // the time limit of a server's process, in case it is never stopped
	maxOutput      = 1 << 20          // the limit in bytes for each of standard output and standard error
)

// A server is a running driver (driver.py, node/driver.cjs or Driver.java), which executes the student's program on one
// input after another without restarting the interpreter or JVM. Its standard input is a socket.
//
// The driver first writes the line "ready". For each run, it reads a line with the size of the input,
// followed by the input. It answers with the line "EXIT_CODE WALL_US CPU_US PEAK_RSS STDOUT_SIZE
// STDERR_SIZE", followed by the program's standard output and standard error. If it cannot run an input as
// a fresh process would, it writes the reason to its own standard error and exits.
type server struct {
	socket     *os.File
	answers    *bufio.Reader
	cancel     context.CancelFunc
	exited     chan struct{}
	exitStatus string // how the driver ended, with its standard error; set when exited is closed
}

var errTimeout = errors.New("the run took too long")

// startServer starts a driver, and waits until it is ready.
func startServer(ctx context.Context, host runner.Runner, spec runner.Spec, limits runner.Limits) (*server, error) {
	ours, theirs, err := driver.SocketPair()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	s := &server{socket: ours, answers: bufio.NewReader(ours), cancel: cancel, exited: make(chan struct{})}
	spec.Stdin = theirs
	// The time limits apply to the server's whole life, not to one input. Patience would shorten them, so it is
	// cleared.
	limits.CPU, limits.Wall, limits.Patience = maxLifetime, maxLifetime, 0
	go func() {
		defer close(s.exited)
		defer theirs.Close()
		s.exitStatus = describeExit(host.Run(ctx, spec, nil, limits))
	}()
	defer s.limitTime(startTimeout)()
	if line, _ := s.answers.ReadSlice('\n'); string(line) != "ready\n" {
		return nil, fmt.Errorf("the driver did not start: %s", s.stop())
	}
	return s, nil
}

// limitTime makes reads and writes of the socket fail after a time, unless the returned function is called first. Windows' pipe
// has no deadline, so the driver is killed too.
func (s *server) limitTime(limit time.Duration) func() bool {
	_ = s.socket.SetDeadline(time.Now().Add(limit))
	return time.AfterFunc(limit, s.cancel).Stop
}

func describeExit(o runner.Outcome, err error) string {
	if err != nil {
		return err.Error()
	}
	return fmt.Sprintf("%s, exit code %d, signal %q, stderr: %s", o.Ending, o.ExitCode, o.Signal, o.Stderr)
}

func (s *server) run(input []byte, timeout time.Duration) (runner.Outcome, error) {
	began := time.Now()
	defer s.limitTime(timeout)()
	if _, err := fmt.Fprintf(s.socket, "%d\n%s", len(input), input); err != nil {
		return runner.Outcome{}, err
	}
	outcome, err := readOutcome(s.answers)
	// Measure the time here, because the program runs inside the driver and could forge the time that the driver
	// reports.
	outcome.Wall = time.Since(began)
	if err != nil && outcome.Wall >= timeout {
		return outcome, errTimeout
	}
	if runtime.GOOS == "windows" { // a runner converts the line ends of a fresh process too
		outcome.Stdout = bytes.ReplaceAll(outcome.Stdout, []byte("\r\n"), []byte("\n"))
		outcome.Stderr = bytes.ReplaceAll(outcome.Stderr, []byte("\r\n"), []byte("\n"))
		outcome.StdoutBytes, outcome.StderrBytes = int64(len(outcome.Stdout)), int64(len(outcome.Stderr))
	}
	return outcome, err
}

// stop closes the socket, which makes the driver exit, and kills the driver if it is still running after
// exitTimeout. It returns a description of how the driver ended.
func (s *server) stop() string {
	s.socket.Close()
	timer := time.AfterFunc(exitTimeout, s.cancel)
	<-s.exited
	timer.Stop()
	s.cancel()
	return s.exitStatus
}

func readOutcome(from *bufio.Reader) (runner.Outcome, error) {
	header, err := from.ReadSlice('\n')
	if err != nil {
		return runner.Outcome{}, err
	}
	o := runner.Outcome{Ending: runner.Exited}
	_, err = fmt.Sscanf(string(header), "%d %d %d %d %d %d\n", &o.ExitCode, &o.Wall, &o.CPU, &o.PeakRSS, &o.StdoutBytes, &o.StderrBytes)
	if err != nil || min(o.StdoutBytes, o.StderrBytes) < 0 || max(o.StdoutBytes, o.StderrBytes) > maxOutput {
		return runner.Outcome{}, fmt.Errorf("the warm server answered %q", header)
	}
	o.Wall, o.CPU = o.Wall*time.Microsecond, o.CPU*time.Microsecond
	streams := make([]byte, o.StdoutBytes+o.StderrBytes)
	_, err = io.ReadFull(from, streams)
	o.Stdout, o.Stderr = streams[:o.StdoutBytes:o.StdoutBytes], streams[o.StdoutBytes:]
	return o, err
}
