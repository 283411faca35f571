package warm

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"time"

	"isrgrade/internal/driver"
	"isrgrade/runner"
)

const (
	startTime  = 10 * time.Second
	answerTime = 2 * time.Second // a slower program gains nothing from a warm start
	exitTime   = 200 * time.Millisecond
	lifeTime   = 10 * time.Minute // a backstop
	maxOutput  = 1 << 20          // bytes of each stream
)

// server is a running driver.py or Driver.java, whose standard input is a socket.
//
// The driver first says "ready". It then reads the line "SIZE" and an input, and answers with the
// line "EXIT_CODE WALL_US CPU_US PEAK_RSS STDOUT_SIZE STDERR_SIZE" and both streams, again and
// again. If it cannot run an input as a fresh process would, it writes the reason to standard
// error and exits.
type server struct {
	socket  *os.File
	answers *bufio.Reader
	cancel  context.CancelFunc
	exited  chan struct{}
	ending  string // how the driver ended, with its standard error; set when exited is closed
}

func startServer(ctx context.Context, host runner.Runner, spec runner.Spec, limits runner.Limits) (*server, error) {
	ours, theirs, err := driver.SocketPair()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	s := &server{socket: ours, answers: bufio.NewReader(ours), cancel: cancel, exited: make(chan struct{})}
	spec.Stdin = theirs
	limits.CPU, limits.Wall, limits.Patience = lifeTime, lifeTime, 0
	go func() {
		defer close(s.exited)
		defer theirs.Close()
		s.ending = describeEnding(host.Run(ctx, spec, nil, limits))
	}()
	err = ours.SetDeadline(time.Now().Add(startTime))
	if line, _ := s.answers.ReadSlice('\n'); err != nil || string(line) != "ready\n" {
		return nil, fmt.Errorf("the driver did not start: %s", s.stop())
	}
	return s, nil
}

func describeEnding(o runner.Outcome, err error) string {
	if err != nil {
		return err.Error()
	}
	return fmt.Sprintf("%s, exit code %d, signal %q, stderr: %s", o.Ending, o.ExitCode, o.Signal, o.Stderr)
}

func (s *server) run(input []byte) (runner.Outcome, error) {
	if err := s.socket.SetDeadline(time.Now().Add(answerTime)); err != nil {
		return runner.Outcome{}, err
	}
	if _, err := fmt.Fprintf(s.socket, "%d\n%s", len(input), input); err != nil {
		return runner.Outcome{}, err
	}
	return readOutcome(s.answers)
}

// stop lets the driver exit by itself, unless it is stuck in a run. It returns how it ended.
func (s *server) stop() string {
	s.socket.Close()
	timer := time.AfterFunc(exitTime, s.cancel)
	<-s.exited
	timer.Stop()
	s.cancel()
	return s.ending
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
