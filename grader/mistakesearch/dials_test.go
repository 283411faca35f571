package mistakesearch

import (
	"isrgrade/cases"
	"isrgrade/reference"
)

// dials is the number of fields per reply in a synthetic track for testing the search. A correct
// program prints 0 in each field (dial), and a mistake adds to some of them.
const dials = 9

// A turn adds an amount (by) to a dial when a command has a given number (at).
type turn struct {
	at   int64
	dial int
	by   int64
}

// dialTrack returns a track in which entries[i] applies turns[i].
func dialTrack(entries []Entry, turns [][]turn) *Track {
	for i := range entries {
		entries[i].Variants = 1
	}
	return &Track{
		Entries:    entries,
		Compatible: func(a, b int) bool { return a != b },
		Program: func(h Hypothesis) Program {
			program := &dialProgram{}
			for _, mutation := range h {
				program.turns = append(program.turns, turns[mutation.Entry]...)
			}
			return program
		},
	}
}

type dialProgram struct {
	turns []turn
	trace *cases.Trace
	step  int
}

func (p *dialProgram) Begin(trace *cases.Trace) { p.trace, p.step = trace, 0 }

func (p *dialProgram) Next() *reference.Line {
	if p.step == len(p.trace.Steps) {
		return nil
	}
	line := reference.Line{Values: make([]int64, dials)}
	for _, turn := range p.turns {
		if turn.at == p.trace.Steps[p.step].Command.Args[0] {
			line.Values[turn.dial] += turn.by
		}
	}
	p.step++
	return &line
}

// dialTrace returns a trace of the dial track with one command per number.
func dialTrace(numbers ...int64) *cases.Trace {
	fields := make([]reference.Arg, dials)
	for i := range fields {
		fields[i] = reference.Arg{Label: string(rune('A' + i)), Kind: reference.Count}
	}
	model := &reference.Model{Grammar: reference.Grammar{Replies: []reference.Shape{{Name: "dials", Fields: fields}}}}
	commands := make([]reference.Command, len(numbers))
	for i, n := range numbers {
		commands[i].Args[0] = n
	}
	return cases.NewTrace(model, reference.Config{}, commands)
}

// tracePerNumber returns one trace for each number.
func tracePerNumber(numbers ...int64) []*cases.Trace {
	traces := make([]*cases.Trace, len(numbers))
	for i, n := range numbers {
		traces[i] = dialTrace(n)
	}
	return traces
}
