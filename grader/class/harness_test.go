package class

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	lesson "isrgrade/cases/isr"
	"isrgrade/grader"
	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// In these tests a submission is a shell script with one of these directives, which selects
// the behaviour of fakeRunner. No process is started, so thousands can be graded; the tests
// in cmd/isrgrade grade real processes.
const (
	mistakeDirective = "# mistake: " // ids, separated by blanks; none for a right program
	crashDirective   = "# crash"
	faultDirective   = "# fault" // the runner itself fails
	echoDirective    = "# echo"  // prints its input, in order to leak it
	spyDirective     = "# spy"   // is correct, but echoes the input of the hidden case
)

func script(directive string) string { return "#!/bin/sh\n" + directive + "\n" }

// scriptWith returns a script with the given mistakes, or a correct one if there are none.
func scriptWith(ids ...string) string { return script(mistakeDirective + strings.Join(ids, " ")) }

// fakeRunner simulates a script by following its directive.
type fakeRunner struct {
	runs     *atomic.Int64 // shared by all runners of a test
	track    *cases.Track  // whose mistakes the scripts name
	closed   bool
	closeErr error // returned by Close
}

var errBroken = errors.New("the runner is broken")

func (a *fakeRunner) Run(ctx context.Context, spec runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	if ctx.Err() != nil {
		return runner.Outcome{}, ctx.Err()
	}
	if a.closed {
		return runner.Outcome{}, errBroken
	}
	a.runs.Add(1)
	text, err := os.ReadFile(spec.Argv[len(spec.Argv)-1])
	if err != nil {
		return runner.Outcome{}, err
	}
	for line := range strings.Lines(string(text)) {
		line = strings.TrimSuffix(line, "\n")
		if ids, found := strings.CutPrefix(line, mistakeDirective); found {
			return a.answers(strings.Fields(ids), input)
		}
		switch line {
		case crashDirective:
			return runner.Outcome{Ending: runner.Signaled, Signal: "SIGSEGV"}, nil
		case faultDirective:
			return runner.Outcome{}, errBroken
		case spyDirective:
			if !bytes.Contains(input, []byte(secretNumber)) {
				return a.answers(nil, input)
			}
			fallthrough
		case echoDirective:
			return runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stdout: input, Stderr: input, StdoutBytes: int64(len(input))}, nil
		}
	}
	return runner.Outcome{}, fmt.Errorf("the script %q has no directive", text)
}

func (a *fakeRunner) answers(ids []string, input []byte) (runner.Outcome, error) {
	trace, err := a.track.Parse("input", input)
	if err != nil {
		return runner.Outcome{}, fmt.Errorf("a program was given an invalid trace: %w", err)
	}
	mutations, err := a.track.ParseMutations(ids...)
	if err != nil {
		return runner.Outcome{}, err
	}
	var output bytes.Buffer
	for _, lines := range trace.RepliesOf(a.track.NewSimulator(mutations...)) {
		for _, line := range lines {
			fmt.Fprintln(&output, line)
		}
	}
	return runner.Outcome{Ending: runner.Exited, Stdout: output.Bytes(), StdoutBytes: int64(output.Len())}, nil
}

func (a *fakeRunner) Confinement() runner.Confinement {
	return runner.Confinement{Level: runner.LevelNone}
}

func (a *fakeRunner) Close() error { a.closed = true; return a.closeErr }

// Tests share the suites so that their cached diagnosis data is computed only once.
var (
	ordinarySuite = sync.OnceValue(func() *grader.Suite { return makeSuite(10) })
	heavierSuite  = sync.OnceValue(func() *grader.Suite { return makeSuite(70) })
	hiddenSuite   = sync.OnceValue(func() *grader.Suite { return makeSuite(10, hiddenCase()) })
)

// classroom is a folder of submissions and the plan for grading it.
type classroom struct {
	t     testing.TB
	dir   string
	plan  batch.Plan
	track *cases.Track // whose mistakes the scripts name
	runs  atomic.Int64 // number of program runs
	open  atomic.Int64 // number of runners opened
}

// newClassroom creates a class from a map of file names to contents.
func newClassroom(t testing.TB, files map[string]string) *classroom {
	t.Helper()
	return newClassroomWith(t, &isrExercise().Track, ordinarySuite(), files)
}

// newClassroomOf creates a class of any track, graded on the ordinary and the exam cases.
func newClassroomOf(t testing.TB, exercise *gen.Exercise, ordinary, exam []cases.Case, files map[string]string) *classroom {
	t.Helper()
	parts := append(grader.StageParts(&exercise.Track, ordinary), grader.Part{ID: "exam", Weight: 25, Long: true, Cases: exam})
	suite, err := grader.NewSuite(exercise, parts)
	if err != nil {
		t.Fatal(err)
	}
	s := newClassroomWith(t, &exercise.Track, suite, files)
	s.plan.Tracks = func(string) (cases.Track, bool) { return exercise.Track, true }
	return s
}

func newClassroomWith(t testing.TB, track *cases.Track, suite *grader.Suite, files map[string]string) *classroom {
	t.Helper()
	s := &classroom{t: t, dir: t.TempDir(), track: track}
	for name, content := range files {
		s.write(name, content)
	}
	s.plan = batch.Plan{
		Title: "class", Out: filepath.Join(t.TempDir(), "out"), Show: result.ShowFull, Jobs: 1, Tracks: findTrack,
		Grading: submission.Grader{Suite: suite, Options: grader.Options{Limits: runner.DefaultLimits()}, Version: "test",
			Toolchain: toolchain.Options{Tools: toolchain.NewTools("")}},
		Open: func(context.Context) (runner.Runner, error) {
			s.open.Add(1)
			return &fakeRunner{runs: &s.runs, track: s.track}, nil
		},
	}
	return s
}

func (s *classroom) write(name, content string) {
	s.t.Helper()
	path := filepath.Join(s.dir, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(content), 0o755)); err != nil {
		s.t.Fatal(err)
	}
}

// run finds the submissions and runs the plan.
func (s *classroom) run() session.Report {
	s.t.Helper()
	report, err := s.tryRun(context.Background())
	if err != nil {
		s.t.Fatal(err)
	}
	return report
}

func (s *classroom) tryRun(ctx context.Context) (session.Report, error) {
	s.t.Helper()
	found, err := collect.Find(s.dir, nil)
	if err != nil {
		s.t.Fatal(err)
	}
	session.LoadState(s.plan.Out).AssignIDs(found.Submissions)
	s.plan.Submissions, s.plan.Folder = found.Submissions, found.Folder
	return batch.Run(ctx, s.plan)
}

// file returns the content of a file in the output folder.
func (s *classroom) file(name string) string {
	s.t.Helper()
	text, err := os.ReadFile(filepath.Join(s.plan.Out, name))
	if err != nil {
		s.t.Fatal(err)
	}
	return string(text)
}

// results returns the results of the last run by id.
func (s *classroom) results() map[string]assessment.Assessment {
	s.t.Helper()
	byID := map[string]assessment.Assessment{}
	for _, result := range readResults(s.t, s.plan.Out) {
		byID[result.ID] = result
	}
	return byID
}

// makeSuite returns a suite with cases of every stage, the given weight for stage 3, and the
// given hidden cases.
func makeSuite(weight int64, hidden ...cases.Case) *grader.Suite {
	found, err := isrExercise().BuiltIn()
	if err != nil {
		panic(err) // the embedded cases are invalid
	}
	var parts []grader.Part
	for _, part := range grader.StageParts(&isrExercise().Track, found) {
		part.Cases = part.Cases[:min(2, len(part.Cases))]
		if part.ID == "3-shrink" {
			part.Weight = weight
		}
		parts = append(parts, part)
	}
	parts = append(parts, grader.Part{ID: "hidden", Title: "hidden cases", Weight: 50, Hidden: true, Cases: hidden})
	suite, err := grader.NewSuite(isrExercise(), parts)
	if err != nil {
		panic(err)
	}
	return suite
}

func isrExercise() *gen.Exercise {
	exercise := lesson.Exercise()
	return &exercise
}

func findTrack(string) (cases.Track, bool) { return lesson.Track(), true }

// isRefusal reports whether err is a refusal whose message has the given text.
func isRefusal(err error, text string) bool {
	return errors.As(err, new(*refusal.Error)) && strings.Contains(err.Error(), text)
}
