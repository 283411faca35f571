package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	"isrgrade/cases"
)

// The verdicts on a mutant. A mutant that does not compile has none of these.
const (
	killed     = "killed"     // it fails a built-in case
	survived   = "survived"   // it passes them, and fails a random trace
	equivalent = "equivalent" // it fails no trace
)

// A test is a trace with its right output.
type test struct {
	Input  string `json:"input"`
	Output string `json:"output"`
}

func testsOf(traces ...*cases.Trace) []test {
	var tests []test
	for _, trace := range traces {
		tests = append(tests, test{string(trace.Input()), string(trace.Output())})
	}
	return tests
}

// A mutant is the program with one edit.
type mutant struct {
	Round int   `json:"round"`
	Edit  int   `json:"edit"`
	Trace *test `json:"trace"` // if not nil, it takes the place of the cases, and no random trace is run
}

type answer struct {
	Verdict string
	Edit    string // describes a survivor
	Input   string // the trace that a survivor fails
	Rounds  []int  // in the first answer, the number of edits in each round
}

// python is a process that runs mutants.py. It is not confined, so the program must be trusted.
type python struct {
	command *exec.Cmd
	in      io.WriteCloser
	out     *json.Decoder
}

func startPython(root string) (*python, error) {
	command := exec.Command("python3", "-B", filepath.Join(root, "grader/internal/measure/mutants/mutants.py"))
	command.Env = append(os.Environ(), "PYTHONHASHSEED=0", "PYTHONPATH="+filepath.Join(root, "grader/internal/analysis/locate/python"))
	command.Stderr = os.Stderr
	in, inErr := command.StdinPipe()
	out, outErr := command.StdoutPipe()
	if err := errors.Join(inErr, outErr); err != nil {
		return nil, err
	}
	return &python{command, in, json.NewDecoder(out)}, command.Start()
}

func (p *python) ask(question any) (answer, error) {
	var a answer
	if err := json.NewEncoder(p.in).Encode(question); err != nil {
		return a, fmt.Errorf("write to mutants.py: %w", err)
	}
	if err := p.out.Decode(&a); err != nil {
		return a, fmt.Errorf("read from mutants.py: %w", err)
	}
	return a, nil
}

func (p *python) stop() {
	_ = p.in.Close()
	_ = p.command.Wait() // ask has reported any failure
}
