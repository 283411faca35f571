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
	"isrgrade/internal/testing/pythonpath"
)

// The verdicts that mutants.py gives a mutant. A mutant that does not compile gets a third verdict, "invalid", and is not
// counted.
const (
	wrong      = "wrong"      // the mutant fails a built-in case, a variation or a random trace
	equivalent = "equivalent" // the mutant passes every trace that was tried
)

// A test is a trace with its expected output, in the form in which it is sent to mutants.py.
type test struct {
	Name   string  `json:"name"` // the case's name; for an edited case, the name of its original
	Input  string  `json:"input"`
	Output string  `json:"output"`
	Points float64 `json:"points"` // the case's share of the 100 points; 0 for a random or edited trace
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

// A mutant is the program with one edit, and also the request to mutants.py to run it. That script keeps the possible edits
// in groups, called rounds. Round is the index of a group, and Edit is an index within that group.
type mutant struct {
	Round int   `json:"round"`
	Edit  int   `json:"edit"`
	Trace *test `json:"trace"` // if not nil, the mutant is run on this trace only
	Score bool  `json:"score"` // whether to grade the mutant, which runs all cases and variations
}

// An answer is what mutants.py reports about one mutant.
type answer struct {
	Verdict                       string
	Edit                          string // the edited line and the change
	Input                         string // for a wrong mutant, a trace that it fails
	PassesCases, PassesVariations bool
	Gain                          float64 // for a graded mutant, its score on the variations minus its score on the cases
	Edited                        result.EditedCases
	// Rounds is set only in the script's first answer, which is about the unedited program. It holds the number of possible
	// edits in each round (group of edits).
	Rounds []int
}

// python is a process that runs mutants.py. The mutants run inside that process without a sandbox, so the program that is
// mutated must be trusted.
type python struct {
	command *exec.Cmd
	in      io.WriteCloser
	out     *json.Decoder
}

func startPython(root string) (*python, error) {
	command := exec.Command(pythonpath.Command(), "-B", filepath.Join(root, "bench/mutants/mutants.py"))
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
	_ = p.command.Wait() // if the process failed while it was needed, ask has already returned an error
}
