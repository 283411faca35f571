package locate

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
)

// maxPythonOutput limits the size of an output or a reply that the driver, the Python script that runs
// edited programs, may send. It is larger than any output that the driver keeps from a run.
const maxPythonOutput = 5 << 20

// replyIndex takes the place of a case's index in a message that is the driver's reply to a question.
const replyIndex = -1

// pythonSource is the [editSource] of a Python program. It asks the driver, over a socket, to list and run small
// edits of the source code, in the search for a fix (see locate_fixes.py). The edits come in numbered rounds, the
// likeliest first. The program runs inside the driver, so the replies are untrusted.
type pythonSource struct {
	Goal
	in   *bufio.Reader
	out  io.Writer
	runs int
}

// pythonQuestion is a call of a method of [editSource], or the result of the search.
type pythonQuestion struct {
	Ask    string `json:"ask"` // round, failures, confirm or finish
	Round  int    `json:"round"`
	Edits  []int  `json:"edits"`
	Traces []int  `json:"traces"`
	All    bool   `json:"all"` // list all failing traces, not only the first
	// With finish, Edits holds those of all fixes, and these two fields are set.
	Joint   bool `json:"joint"`   // the edits fix the program only together
	Partial bool `json:"partial"` // the fixes leave traces of later stages failing
}

type pythonReply struct {
	Edits     []edit
	Failing   []int
	Runs      int
	OutOfTime bool `json:"out_of_time"`
}

// search runs the search for a fix, tells the driver its result, and then compares outputs until the
// socket is closed. The driver begins by listing the traces that fail.
func (p *pythonSource) search(ctx context.Context) error {
	s := &search{
		// The last round has more edits than all others together, so pairs of earlier edits are tried before it.
		source: p, roundGroups: [][]int{{0, 1, 2}, {3}}, workers: 1, maxFixes: maxPythonLines, maxCost: maxPythonRuns,
		required: p.required(), requiredOnly: p.StagesOnly,
	}
	reply, err := p.receive(s.allTraces())
	s.failing = reply.Failing
	if err != nil || len(s.failing) == 0 {
		return err
	}
	searchErr := s.run(ctx)
	fixes, confirmErr := s.confirmedFixes(ctx)
	for _, err := range []error{searchErr, confirmErr} {
		if err != nil && !errors.Is(err, context.DeadlineExceeded) {
			return err
		}
	}
	var edits []edit
	for _, fix := range fixes {
		edits = append(edits, fix.edits...)
	}
	partial := len(fixes) > 0 && len(fixes[0].failing) > 0
	_, err = p.ask(pythonQuestion{Ask: "finish", Joint: len(edits) > len(fixes), Partial: partial}, edits, nil)
	return err
}

func (p *pythonSource) round(_ context.Context, number int, base []edit, failingTrace int) ([]edit, error) {
	reply, err := p.ask(pythonQuestion{Ask: "round", Round: number}, base, []int{failingTrace})
	return reply.Edits, err
}

func (p *pythonSource) failures(_ context.Context, _ int, edits []edit, traces []int, findAll bool) ([]int, error) {
	reply, err := p.ask(pythonQuestion{Ask: "failures", All: findAll}, edits, traces)
	return reply.Failing, err
}

func (p *pythonSource) confirm(_ context.Context, edits []edit, traces []int) (bool, error) {
	reply, err := p.ask(pythonQuestion{Ask: "confirm"}, edits, traces)
	return err == nil && len(reply.Failing) == 0, err
}

func (p *pythonSource) cost() int { return p.runs }

func (p *pythonSource) ask(question pythonQuestion, edits []edit, traces []int) (pythonReply, error) {
	question.Edits, question.Traces = []int{}, append([]int{}, traces...)
	for _, e := range edits {
		question.Edits = append(question.Edits, e.ID)
	}
	if err := json.NewEncoder(p.out).Encode(question); err != nil {
		return pythonReply{}, err
	}
	return p.receive(traces)
}

// receive returns the driver's next reply, in which only the given traces may fail.
func (p *pythonSource) receive(traces []int) (reply pythonReply, err error) {
	text, err := p.serveComparisons()
	if err = cmp.Or(err, json.Unmarshal(text, &reply)); err != nil {
		return pythonReply{}, err
	}
	if slices.ContainsFunc(reply.Failing, func(trace int) bool { return !slices.Contains(traces, trace) }) {
		return pythonReply{}, errors.New("the driver names a trace that it was not given")
	}
	p.runs = reply.Runs
	if reply.OutOfTime {
		return pythonReply{}, context.DeadlineExceeded
	}
	return reply, nil
}

// serveComparisons compares outputs with the expected ones on behalf of the driver, until the driver sends a
// reply, which it returns. Each message is a line with the index of a case (or replyIndex) and a size, followed
// by that many bytes. The answer to an output is "y" if it is correct and "n" if not.
func (p *pythonSource) serveComparisons() ([]byte, error) {
	for {
		line, err := p.in.ReadSlice('\n')
		if err != nil {
			return nil, err
		}
		var index, size int
		_, err = fmt.Sscanf(string(line), "%d %d\n", &index, &size)
		if err != nil || index < replyIndex || index >= len(p.Cases) || size < 0 || size > maxPythonOutput {
			return nil, fmt.Errorf("invalid request %.40q", line)
		}
		output := make([]byte, size)
		if _, err := io.ReadFull(p.in, output); err != nil || index == replyIndex {
			return output, err
		}
		verdict := "n"
		if p.isRight(index, output) {
			verdict = "y"
		}
		if _, err := io.WriteString(p.out, verdict); err != nil {
			return nil, err
		}
	}
}
