package e2e

import (
	"bufio"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// interpreter runs one Python program repeatedly in a single Python process, for tests
// that need thousands of runs of trusted programs.
type interpreter struct {
	stdin  io.WriteCloser
	stdout *bufio.Reader
}

//go:embed testdata/interpreter.py
var interpreterScript string

// startInterpreter starts an interpreter and stops it when the test ends.
func startInterpreter(t *testing.T, file string) *interpreter {
	t.Helper()
	python := exec.CommandContext(context.WithoutCancel(t.Context()), "python3", "-I", "-c", interpreterScript, file)
	stdin, err := python.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	stdout, err := python.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := python.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = stdin.Close()
		if err := python.Wait(); err != nil {
			t.Error(err)
		}
	})
	return &interpreter{stdin, bufio.NewReader(stdout)}
}

// Run sends the input as a line of JSON and reads the outcome as another.
func (i *interpreter) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	request, err := json.Marshal(string(input))
	if err != nil {
		return runner.Outcome{}, fmt.Errorf("write to the interpreter: %w", err)
	}
	if _, err := i.stdin.Write(append(request, '\n')); err != nil {
		return runner.Outcome{}, fmt.Errorf("write to the interpreter: %w", err)
	}
	line, err := i.stdout.ReadBytes('\n')
	if err != nil {
		return runner.Outcome{}, fmt.Errorf("read from the interpreter: %w", err)
	}
	var reply struct {
		Stdout, Stderr string
		Code           int
	}
	if err := json.Unmarshal(line, &reply); err != nil {
		return runner.Outcome{}, fmt.Errorf("read from the interpreter: %w", err)
	}
	return runner.Outcome{
		Ending: runner.Exited, ExitCode: reply.Code, Stdout: []byte(reply.Stdout), StdoutBytes: int64(len(reply.Stdout)), Stderr: []byte(reply.Stderr),
	}, nil
}

func (i *interpreter) Confinement() runner.Confinement {
	return runner.Confinement{Level: runner.LevelNone}
}

func (i *interpreter) Close() error { return nil }

// gradeInInterpreter grades a Python program on some stages of a track, or on all. It uses one process,
// since Python takes 30 ms to start. The path is absolute or relative to the repository's root.
func gradeInInterpreter(t *testing.T, track, file string, stages ...string) result.Result {
	t.Helper()
	needTools(t, file)
	suites, err := builtInSuites()
	if err != nil {
		t.Fatal(err)
	}
	suite := suites[track]
	if len(stages) > 0 {
		suite = suite.Only(func(one cases.Case) bool { return slices.Contains(stages, one.Stage) })
	}
	path := file
	if !filepath.IsAbs(path) {
		path = filepath.Join(root, file)
	}
	program := startInterpreter(t, path)
	g := submission.Grader{Suite: suite, Options: grader.Options{Limits: runner.DefaultLimits()}, Local: true}
	// The command must exist, but the interpreter does not start it.
	result, err := g.Grade(t.Context(), []runner.Runner{program}, toolchain.Submission{Command: os.Args[:1]}, file, nil)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// builtInSuites returns the built-in suite of each track by id. Tests share the suites so
// that their cached diagnosis data is computed only once.
var builtInSuites = sync.OnceValues(func() (map[string]*grader.Suite, error) {
	suites := map[string]*grader.Suite{}
	for _, exercise := range tracks.Exercises() {
		found, err := exercise.BuiltIn()
		if err != nil {
			return nil, err
		}
		if suites[exercise.ID], err = grader.NewSuite(&exercise, grader.StageParts(&exercise.Track, found)); err != nil {
			return nil, err
		}
	}
	return suites, nil
})
