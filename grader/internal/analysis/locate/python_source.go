package locate

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"unicode"

	"isrgrade/grader/result"
	"isrgrade/runner/source/sourceline"
)

// maxPythonOutput limits the size of an output or a reply that the driver, the Python script that runs
// edited programs, may send. It is larger than any output that the driver keeps from a run.
const maxPythonOutput = 5 << 20

// maxPythonNote limits the bytes of the note that describes an edit.
const maxPythonNote = 500

// replyIndex marks a message from the driver as its reply to a question. The driver's other messages hold the output of a run,
// and begin with the index of that run's trace; a reply begins with replyIndex instead.
const replyIndex = -1

// pythonSource is the [editSource] of a Python program. It asks the driver, over a socket, to list and run small
// edits of the source code (see locate_fixes.py). The program runs inside the driver, so the replies are untrusted.
type pythonSource struct {
	folder string
	files  sources // the files for which the driver has proposed an edit
	in     *bufio.Reader
	out    io.Writer
}

// pythonQuestion is a message to the driver. It asks for the next edit that fixes a trace ("next"), asks for runs of an edited
// program ("run"), or says that the search for an edit is over ("finish").
type pythonQuestion struct {
	Ask    string `json:"ask"` // next, run or finish
	Round  int    `json:"round"`
	IsLate bool   `json:"late"`
	Edits  []int  `json:"edits"`
	Traces []int  `json:"traces"`
	Exact  bool   `json:"exact"`
}

type pythonReply struct {
	Edit      *edit // the next edit that fixes a trace; nil if the round has no more
	Rejected  *int
	OutOfTime bool `json:"out_of_time"`
}

// search looks for edits that fix the program, and returns their locations.
func (p *pythonSource) search(ctx context.Context, goal Goal) ([]result.Location, error) {
	s := &search{Goal: goal, source: p, files: p.files}
	locations, err := s.find(ctx)
	if err != nil && !errors.Is(err, context.DeadlineExceeded) {
		return locations, err
	}
	return locations, json.NewEncoder(p.out).Encode(pythonQuestion{Ask: "finish"})
}

func (p *pythonSource) fixingEdits(_ context.Context, round int, base []edit, targets []int, accept func(run) bool) iter.Seq2[edit, error] {
	return func(yield func(edit, error) bool) {
		if round == testRound {
			round = 1 // the driver's round with those edits; it lists them anew for other targets
		}
		for round != lastResortRound { // the driver has no such edits
			reply, err := p.ask(pythonQuestion{Ask: "next", Round: round, IsLate: isLate(round, base), Traces: targets},
				base, targets, accept)
			if err == nil && reply.Edit != nil {
				err = p.validate(reply.Edit)
			}
			if err != nil {
				yield(edit{}, err)
			}
			if err != nil || reply.Edit == nil || !yield(*reply.Edit, nil) {
				return
			}
		}
	}
}

// validate checks an edit that the driver sent: it must lie within a file of the program, and its text must be safe to show. It
// also makes the edit's file name relative to the program's folder.
func (p *pythonSource) validate(e *edit) error {
	e.File = sourceline.RelativeName(p.folder, e.File)
	text := p.files.read(p.folder, e.File)
	switch {
	case e.From < 0 || e.From > e.To || e.To > len(text) || e.Line < 1 || e.Line > strings.Count(text, "\n"):
		return errors.New("the driver's edit is on no line of the program")
	case !e.isDeletion() &&
		!slices.Contains([]string{"", result.ChangeMove, result.ChangeIndent, result.ChangeGlobal, result.ChangeUnwrap},
			e.Change):
		return errors.New("the driver's edit has an unknown kind of change")
	case hasControl(strings.ReplaceAll(e.Text, "\n", "")) || hasControl(e.Note) || len(e.Note) > maxPythonNote:
		return errors.New("the driver's edit has text that cannot be shown")
	}
	return nil
}

func hasControl(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return r != '\t' && !unicode.IsGraphic(r) })
}

func (p *pythonSource) firstRejected(_ context.Context, edits []edit, exact bool, traces []int, accept func(run) bool) (int, error) {
	reply, err := p.ask(pythonQuestion{Ask: "run", Exact: exact, Traces: append([]int{}, traces...)}, edits, traces, accept)
	switch {
	case err != nil || reply.Rejected == nil:
		return noTrace, err
	case !slices.Contains(traces, *reply.Rejected):
		return noTrace, errors.New("the driver names a trace that it was not given")
	}
	return *reply.Rejected, nil
}

// ask sends a question about the program with the given edits to the driver, and returns the reply. Before it replies, the
// driver may send the outputs of runs on the allowed traces, and ask answers each with the result of accept.
func (p *pythonSource) ask(question pythonQuestion, edits []edit, allowed []int, accept func(run) bool) (reply pythonReply, _ error) {
	question.Edits = []int{}
	for _, e := range edits {
		question.Edits = append(question.Edits, e.ID)
	}
	if err := json.NewEncoder(p.out).Encode(question); err != nil {
		return reply, err
	}
	text, err := p.judgeRuns(allowed, accept)
	if err = cmp.Or(err, json.Unmarshal(text, &reply)); err == nil && reply.OutOfTime {
		err = context.DeadlineExceeded
	}
	return reply, err
}

// judgeRuns judges runs on behalf of the driver, until the driver sends a reply, which it returns. Each message is a
// line with the index of a trace (or replyIndex), 1 if the run ended well, and a size, followed by that many bytes.
// The answer to a run is "y" if it is accepted and "n" if not.
func (p *pythonSource) judgeRuns(allowed []int, accept func(run) bool) ([]byte, error) {
	for {
		line, err := p.in.ReadSlice('\n')
		if err != nil {
			return nil, err
		}
		var r run
		var size int
		_, err = fmt.Sscanf(string(line), "%d %t %d\n", &r.trace, &r.endedWell, &size)
		if err != nil || r.trace != replyIndex && !slices.Contains(allowed, r.trace) || size < 0 || size > maxPythonOutput {
			return nil, fmt.Errorf("invalid request %.40q", line)
		}
		r.output = make([]byte, size)
		if _, err := io.ReadFull(p.in, r.output); err != nil || r.trace == replyIndex {
			return r.output, err
		}
		verdict := "n"
		if accept(r) {
			verdict = "y"
		}
		if _, err := io.WriteString(p.out, verdict); err != nil {
			return nil, err
		}
	}
}

func (p *pythonSource) hasQuickRuns() bool { return true }
