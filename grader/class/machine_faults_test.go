//go:build unix

package class

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/runner"
)

const buildErrorDirective = "# unbuilt"

// buildOf returns the source and the product of a C compiler's command, or "" for any other command.
func buildOf(spec runner.Spec) (source, product string) {
	at := slices.Index(spec.Argv, "-o")
	if at < 0 {
		return "", ""
	}
	return filepath.Join(spec.Argv[4], spec.Argv[at+2]), spec.Argv[at+1] // sh -c SCRIPT sh FOLDER cc ...
}

// toyTools is a fakeRunner with a C compiler, which copies the source. Every sample program copies its input.
type toyTools struct{ fakeRunner }

func (a *toyTools) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	if source, product := buildOf(spec); source != "" {
		text, err := os.ReadFile(source)
		if err != nil || strings.Contains(string(text), buildErrorDirective) {
			return runner.Outcome{ExitCode: 1, Stderr: []byte("main.c:1: error: expected a program")}, err
		}
		return runner.Outcome{}, os.WriteFile(product, text, 0o755)
	}
	text, err := os.ReadFile(spec.Argv[len(spec.Argv)-1])
	switch {
	case err == nil && len(text) == 0:
		return runner.Outcome{Ending: runner.Signaled, Signal: "SIGBUS"}, nil
	case !studentMarker.Match(text):
		return runner.Outcome{Stdout: input}, nil
	}
	return a.fakeRunner.Run(ctx, spec, input, limits)
}

// A machineFault changes what a run returns.
type machineFault struct {
	name, cause string // cause must appear in the instructor's reports
	needsTool   bool   // the fault needs a tool, so it does not apply to scripts
	corrupt     func(runner.Spec, *runner.Outcome) error
}

func machineFaults() []machineFault {
	always := func(outcome runner.Outcome, err error) func(runner.Spec, *runner.Outcome) error {
		return func(_ runner.Spec, o *runner.Outcome) error { *o = outcome; return err }
	}
	return []machineFault{
		{"a compiler on a full disk", "No space left", true, func(spec runner.Spec, o *runner.Outcome) error {
			if source, _ := buildOf(spec); source != "" {
				*o = runner.Outcome{ExitCode: 1, Stderr: []byte("cc: No space left on device")}
			}
			return nil
		}},
		{"a missing library", "libsite.so", false, always(runner.Outcome{ExitCode: 127, Stderr: []byte("libsite.so: cannot open")}, nil)},
		{"everything is killed", "SIGKILL", false, always(runner.Outcome{Ending: runner.Signaled, Signal: "SIGKILL"}, nil)},
		{"everything times out", "limit", false, always(runner.Outcome{Ending: runner.WallLimit}, nil)},
		{"output is lost", "does not run correctly", true, func(_ runner.Spec, o *runner.Outcome) error { o.Stdout = nil; return nil }},
		{"a compiler writes empty programs", "does not work on this machine", true, func(spec runner.Spec, o *runner.Outcome) error {
			if _, product := buildOf(spec); product != "" && o.ExitCode == 0 {
				return os.Truncate(product, 0)
			}
			return nil
		}},
		{"nothing starts", syscall.EIO.Error(), false, always(runner.Outcome{}, &runner.StartError{Command: "it", Err: syscall.EIO})},
		{"the runner fails", errBroken.Error(), false, always(runner.Outcome{}, errBroken)},
		{"the runner fails on a file that a hidden case made", syscall.EIO.Error(), false, func(spec runner.Spec, _ *runner.Outcome) error {
			if spec.Secret {
				return fmt.Errorf("empty a folder: %w", &fs.PathError{Op: "remove", Path: "/scratch/x: " + secretTitle, Err: syscall.EIO})
			}
			return nil
		}},
	}
}

// An outage is a fault that affects the runs [begin, end) of one student's grading.
type outage struct {
	kind           int // of submission
	fault          machineFault
	begin, end     int
	runs, affected int
}

func (o *outage) String() string {
	return fmt.Sprintf("%s in runs %d to %d", o.fault.name, o.begin, o.end-1)
}

// outages is the state of a machine that grades one student at a time.
type outages struct {
	byStudent []*outage
	current   *outage
}

type faultyRunner struct {
	runner.Runner
	*outages
}

var studentMarker = regexp.MustCompile(`student (\d+)\n$`)

func (r faultyRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	file, _ := buildOf(spec)
	if file == "" {
		file = spec.Argv[len(spec.Argv)-1]
	}
	text, _ := os.ReadFile(file) // not every argument is a file
	if found := studentMarker.FindSubmatch(text); found != nil {
		student, _ := strconv.Atoi(string(found[1]))
		r.current = r.byStudent[student]
	}
	o, err := r.Runner.Run(ctx, spec, input, limits)
	now := r.current
	if now.runs++; err == nil && now.begin < now.runs && now.runs <= now.end {
		now.affected++
		err = now.fault.corrupt(spec, &o)
	}
	return o, err
}

// runWith grades the class once on a machine with these outages.
func (s *classroom) runWith(byStudent []*outage) map[string]assessment.Assessment {
	healthy, state := s.plan.Open, &outages{byStudent: byStudent}
	defer func() { s.plan.Open = healthy }()
	s.plan.Open = func(ctx context.Context) (runner.Runner, error) {
		opened, err := healthy(ctx)
		return faultyRunner{opened, state}, err
	}
	s.run()
	return s.results()
}
