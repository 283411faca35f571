package diagnosis

import (
	"iter"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/reference"
)

// An Isolation is a predicate on traces. It selects those that show one fault of a program that may have
// several, so that each fault gets an example of its own. It only simulates, and is not safe for
// concurrent use.
type Isolation struct {
	engine     *Engine
	fault      Hypothesis
	simulators [4]reference.Simulator // a correct program, the fault, the whole program, and its other faults
	// overlap accepts a reply that the other faults change too, as long as they alone do not produce it. It also
	// accepts wrong replies before that one.
	overlap bool
}

// Isolate returns the test for traces on which the whole hypothesis prints the same wrong output as the
// fault alone, while the other faults print the correct output.
func (e *Engine) Isolate(fault, whole, others Hypothesis) Isolation {
	test := Isolation{engine: e, fault: fault}
	for i, h := range []Hypothesis{nil, fault, whole, others} {
		test.simulators[i] = e.exercise.NewPlayer(h.Mutations()...)
	}
	return test
}

// Contribution returns the test for traces on which the whole hypothesis prints a wrong output, and would
// print another without the given mutation.
func (e *Engine) Contribution(mutation Mutation, whole Hypothesis) Isolation {
	// The reply to look for is that of the whole program, so it takes the place of the fault.
	test := e.Isolate(whole, whole, whole.Without(slices.Index(whole, mutation)))
	test.overlap = true
	return test
}

// Lines returns what the program should print for a trace that passes the test.
func (t Isolation) Lines(trace *cases.Trace) []string { return t.engine.Lines(t.fault, trace) }

// scan returns the index of the first command whose reply shows the fault, or -1. It also reports whether
// no earlier reply is wrong, or, with overlap, just whether there is such a command.
func (t Isolation) scan(trace *cases.Trace) (at int, first bool) {
	var replies [len(t.simulators)]reference.Reply
	for _, simulator := range t.simulators {
		simulator.Begin(&trace.Config)
	}
	correct, fault, whole, others := &replies[0], &replies[1], &replies[2], &replies[3]
	first = true
	for at := range trace.Steps {
		for i, simulator := range t.simulators {
			simulator.Step(&trace.Steps[at].Command, &replies[i])
		}
		if !fault.Equal(correct) && whole.Equal(fault) && (others.Equal(correct) || t.overlap && !others.Equal(whole)) {
			return at, first
		}
		first = first && (t.overlap || fault.Equal(correct) && whole.Equal(correct) && others.Equal(correct))
	}
	return -1, false
}

// Holds reports whether a trace passes the test, and shows the fault at its last command.
func (t Isolation) Holds(trace *cases.Trace) bool {
	at, first := t.scan(trace)
	return first && at == len(trace.Steps)-1
}

// maxPrefix limits the commands of a prefix that is worth shrinking.
const maxPrefix = 50

// PrefixShowingFault returns the trace up to the first reply that shows the fault, with all header lines. It returns
// nil if there is no such reply early in the trace.
func (t Isolation) PrefixShowingFault(trace *cases.Trace) *cases.Trace {
	at, _ := t.scan(trace)
	if at < 0 || at >= maxPrefix {
		return nil
	}
	prefix := cases.NewTrace(trace.Model, trace.Config, trace.Commands()[:at+1])
	prefix.Config.Absent = nil // omit no header line
	return prefix
}

// maxShrunk limits the traces that a search shrinks to get rid of another fault.
const maxShrunk = 20

// Search yields traces that pass the test. It takes them from variations of the example, which may be nil,
// from the known traces and from random ones. It uses only one batch of random traces unless thorough is set.
func (t Isolation) Search(example *cases.Trace, known []*cases.Trace, thorough bool) iter.Seq[*cases.Trace] {
	showsLast := func(trace *cases.Trace) bool {
		at, _ := t.scan(trace)
		return at >= 0 && at == len(trace.Steps)-1
	}
	return func(yield func(*cases.Trace) bool) {
		shrunk := 0
		// Batch -1 stands for the variations and the known traces.
		for batch := -1; batch <= 0 || thorough && batch*randomBatch < randomTraces; batch++ {
			traces := slices.Concat(reduce.Variations(example), known)
			if batch >= 0 {
				traces = t.engine.Random(batch)
			}
			for _, trace := range traces {
				prefix := t.PrefixShowingFault(trace)
				if prefix != nil && !t.Holds(prefix) && shrunk < maxShrunk { // another fault comes first
					prefix, shrunk = reduce.ShrinkWhile(t.engine.exercise, prefix, showsLast), shrunk+1
				}
				if prefix != nil && t.Holds(prefix) && !yield(prefix) {
					return
				}
			}
		}
	}
}
