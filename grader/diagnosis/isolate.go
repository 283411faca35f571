package diagnosis

import (
	"iter"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/reference"
)

// An Isolation is a test for the traces that show one fault of a program that may have several. It only
// simulates, and is not safe for concurrent use.
type Isolation struct {
	engine  *Engine
	fault   Hypothesis
	players [4]reference.Simulator // a right program, the fault, the whole program, and its other faults
	// overlap allows the other faults to change the output too, provided that the result is another one.
	overlap bool
}

// Isolate returns the test for traces on which the whole hypothesis prints the same wrong output as the
// fault alone, while the other faults print the right output.
func (e *Engine) Isolate(fault, whole, others Hypothesis) Isolation {
	test := Isolation{engine: e, fault: fault}
	for i, set := range []Hypothesis{nil, fault, whole, others} {
		test.players[i] = e.exercise.NewPlayer(set.Mutations()...)
	}
	return test
}

// Contribution returns the test for traces on which the whole hypothesis prints a wrong output, and would
// print another without the given mutation.
func (e *Engine) Contribution(made Mutation, whole Hypothesis) Isolation {
	test := e.Isolate(whole, whole, whole.Without(slices.Index(whole, made)))
	test.overlap = true
	return test
}

// Lines returns what the program should print for a trace that passes the test.
func (t Isolation) Lines(trace *cases.Trace) []string { return t.engine.Lines(t.fault, trace) }

// scan returns the index of the first command whose reply shows the fault, or -1. It also reports whether
// no earlier reply is wrong.
func (t Isolation) scan(trace *cases.Trace) (at int, first bool) {
	var replies [len(t.players)]reference.Reply
	for _, player := range t.players {
		player.Begin(&trace.Config)
	}
	right, fault, whole, others := &replies[0], &replies[1], &replies[2], &replies[3]
	first = true
	for at := range trace.Steps {
		for i, player := range t.players {
			player.Step(&trace.Steps[at].Command, &replies[i])
		}
		if !fault.Equal(right) && whole.Equal(fault) && (others.Equal(right) || t.overlap && !others.Equal(whole)) {
			return at, first
		}
		first = first && (t.overlap || fault.Equal(right) && whole.Equal(right) && others.Equal(right))
	}
	return -1, false
}

// Holds reports whether a trace passes the test, and shows the fault at its last command.
func (t Isolation) Holds(trace *cases.Trace) bool {
	at, first := t.scan(trace)
	return first && at == len(trace.Steps)-1
}

// maxBeginning is the most commands that are worth shrinking.
const maxBeginning = 50

// Beginning returns the trace up to the first reply that shows the fault, with all header lines. It returns
// nil if there is no such reply early in the trace.
func (t Isolation) Beginning(trace *cases.Trace) *cases.Trace {
	at, _ := t.scan(trace)
	if at < 0 || at >= maxBeginning {
		return nil
	}
	start := cases.NewTrace(trace.Model, trace.Config, trace.Commands()[:at+1])
	start.Config.Absent = nil
	return start
}

// maxShrunk limits the traces that a search shrinks to get rid of another fault.
const maxShrunk = 20

// Search yields traces that pass the test. It takes them from variations of the example, which may be nil,
// from the known traces and from random ones: from all of these if thorough is set, or else from one batch.
func (t Isolation) Search(example *cases.Trace, known []*cases.Trace, thorough bool) iter.Seq[*cases.Trace] {
	showsLast := func(trace *cases.Trace) bool {
		at, _ := t.scan(trace)
		return at >= 0 && at == len(trace.Steps)-1
	}
	return func(yield func(*cases.Trace) bool) {
		shrunk := 0
		for batch := -1; batch <= 0 || thorough && batch*randomBatch < randomTraces; batch++ {
			traces := slices.Concat(reduce.Variations(example), known)
			if batch >= 0 {
				traces = t.engine.Random(batch)
			}
			for _, trace := range traces {
				start := t.Beginning(trace)
				if start != nil && !t.Holds(start) && shrunk < maxShrunk { // another fault comes first
					start, shrunk = reduce.While(t.engine.exercise, start, showsLast), shrunk+1
				}
				if start != nil && t.Holds(start) && !yield(start) {
					return
				}
			}
		}
	}
}
