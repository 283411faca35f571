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
	"isrgrade/grader"
	"isrgrade/grader/result"
)

// The verdicts on a mutant. A mutant that does not compile has none of these.
const (
	wrong      = "wrong"      // it fails a built-in case, a variation or a random trace
	equivalent = "equivalent" // it fails no trace
)

// A test is a trace with its right output.
type test struct {
	Name   string  `json:"name"` // of the case, or of the one that it was edited from
	Input  string  `json:"input"`
	Output string  `json:"output"`
	Points float64 `json:"points"` // of 100; 0 for a trace that is no case
}

func testOf(trace *cases.Trace) test {
	return test{Input: string(trace.Input()), Output: string(trace.Output())}
}

func testsOf(track *cases.Track, suite []cases.Case) []test {
	var tests []test
	for _, stage := range grader.StageParts(track, suite) {
		for _, c := range stage.Cases {
			t := testOf(c.Trace)
			t.Name = c.Name
			t.Points = float64(stage.Weight) / float64(len(stage.Cases))
			tests = append(tests, t)
		}
	}
	return tests
}

// A mutant is the program with one edit.
type mutant struct {
	Round int   `json:"round"`
	Edit  int   `json:"edit"`
	Trace *test `json:"trace"` // if not nil, it takes the place of the cases, and no random trace is run
	Score bool  `json:"score"` // whether to run all cases and variations, even after a failure
}

type answer struct {
	Verdict                       string
	Edit                          string // describes a wrong mutant
	Input                         string // a trace that it fails
	PassesCases, PassesVariations bool
	Gain                          float64 // its score on the variations, less that on the cases
	Edited                        result.EditedCases
	Rounds                        []int // in the first answer, the number of edits in each round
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
