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

// pythonSource is the source of edits that the driver serves over its socket; see locate_fixes.py. The
// program runs inside the driver, so the replies are untrusted.
type pythonSource struct {
	Goal
	in   *bufio.Reader
	out  io.Writer
	runs int
}

type pythonQuestion struct {
	Ask    string `json:"ask"` // round, failures, confirm or finish
	Round  int    `json:"round"`
	Edits  []int  `json:"edits"`
	Traces []int  `json:"traces"`
	All    bool   `json:"all"`
	// With finish, Edits holds those of all fixes, and Joint and Partial are as in pythonAnswer.
	Joint   bool `json:"joint"`
	Partial bool `json:"partial"`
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
		// The last round has more edits than all others, so pairs of those come before it.
		source: p, passes: [][]int{{0, 1, 2}, {3}}, workers: 1, maxFixes: maxPythonLines, maxCost: pythonRuns,
		required: p.required(), requiredOnly: p.StagesOnly,
	}
	reply, err := p.receive(s.traces(func(int) bool { return true }))
	if s.failing = reply.Failing; err != nil || len(s.failing) == 0 {
		return err
	}
	stopped := s.run(ctx)
	fixes, unconfirmed := s.confirmed(ctx)
	for _, err := range []error{stopped, unconfirmed} {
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

func (p *pythonSource) round(_ context.Context, number int, base []edit, target int) ([]edit, error) {
	reply, err := p.ask(pythonQuestion{Ask: "round", Round: number}, base, []int{target})
	return reply.Edits, err
}

func (p *pythonSource) failures(_ context.Context, _ int, edits []edit, traces []int, all bool) ([]int, error) {
	reply, err := p.ask(pythonQuestion{Ask: "failures", All: all}, edits, traces)
	return reply.Failing, err
}

func (p *pythonSource) confirm(_ context.Context, edits []edit, traces []int) (bool, error) {
	reply, err := p.ask(pythonQuestion{Ask: "confirm"}, edits, traces)
	return err == nil && len(reply.Failing) == 0, err
}

func (p *pythonSource) cost() int { return p.runs }

func (p *pythonSource) ask(question pythonQuestion, edits []edit, traces []int) (pythonReply, error) {
	question.Edits, question.Traces = []int{}, append([]int{}, traces...)
	for _, one := range edits {
		question.Edits = append(question.Edits, one.ID)
	}
	if err := json.NewEncoder(p.out).Encode(question); err != nil {
		return pythonReply{}, err
	}
	return p.receive(traces)
}

// receive returns the driver's next reply, in which only the given traces may fail.
func (p *pythonSource) receive(traces []int) (reply pythonReply, err error) {
	text, err := p.judge()
	if err = cmp.Or(err, json.Unmarshal(text, &reply)); err != nil {
		return pythonReply{}, err
	}
	if slices.ContainsFunc(reply.Failing, func(trace int) bool { return !slices.Contains(traces, trace) }) {
		return pythonReply{}, errors.New("the driver names a trace that it was not given")
	}
	if p.runs = reply.Runs; reply.OutOfTime {
		return pythonReply{}, context.DeadlineExceeded
	}
	return reply, nil
}

// judge compares outputs with the expected ones on behalf of the driver, which has no comparison code of
// its own. Each request is a line with the index of a case and a size, followed by that many bytes of
// output. judge answers "y" if the output is correct and "n" if not. The index -1 marks a reply to a
// question, which judge returns.
func (p *pythonSource) judge() ([]byte, error) {
	for {
		line, err := p.in.ReadSlice('\n')
		if err != nil {
			return nil, err
		}
		var index, size int
		_, err = fmt.Sscanf(string(line), "%d %d\n", &index, &size)
		if err != nil || index < -1 || index >= len(p.Cases) || size < 0 || size > maxPythonOutput {
			return nil, fmt.Errorf("invalid request %.40q", line)
		}
		output := make([]byte, size)
		if _, err := io.ReadFull(p.in, output); err != nil || index == -1 {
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
