package mistakesearch

import (
	"iter"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/reference"
)

// An Isolation is a test of traces, for a program that may have several faults. A trace passes if it shows one particular
// fault and none of the others, so that each fault can get an example of its own. An Isolation only simulates hypotheses and
// never runs the student's program. It is not safe for concurrent use.
type Isolation struct {
	engine *Engine
	fault  Hypothesis
	// simulators simulate, in this order: a correct program, one with only the isolated fault, one with all faults, and one
	// with all faults but the isolated one.
	simulators [4]reference.Simulator
	// overlap relaxes the test. A reply then counts as showing the fault even if the other faults change it too, as long as
	// they alone would not produce the same reply. Earlier replies of the trace may be wrong as well.
	overlap bool
}

// Isolate returns the Isolation of one fault of a program. The hypothesis whole has all of the program's faults, and others
// has all but this one. A trace passes if, at its last command, whole prints the same wrong reply as fault alone, while others
// prints the correct one.
func (e *Engine) Isolate(fault, whole, others Hypothesis) Isolation {
	test := Isolation{engine: e, fault: fault}
	for i, h := range []Hypothesis{nil, fault, whole, others} {
		test.simulators[i] = e.exercise.NewSimulator(h...)
	}
	return test
}

// Contribution is a weaker form of [Engine.Isolate]. A trace passes if the hypothesis whole prints a wrong reply to which the
// mutation contributes, that is, a reply that would be different without the mutation.
func (e *Engine) Contribution(mutation Mutation, whole Hypothesis) Isolation {
	// The wrong reply to look for is that of the whole hypothesis, so pass whole as the argument fault too.
	test := e.Isolate(whole, whole, whole.Without(slices.Index(whole, mutation)))
	test.overlap = true
	return test
}

// Lines returns the wrong output that the student's program is predicted to print for a trace that passes the test.
func (t Isolation) Lines(trace *cases.Trace) []string { return t.engine.Lines(t.fault, trace) }

// scan returns the index of the first command whose reply shows the isolated fault, or -1. The result first reports whether
// all earlier replies are correct. If t.overlap is set, earlier replies do not matter, and first is true whenever such a
// command exists.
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

// Holds reports whether a trace passes the test: the reply to its last command is the first to show the isolated fault, and no
// other fault shows earlier. An Isolation from [Engine.Contribution] allows earlier wrong replies.
func (t Isolation) Holds(trace *cases.Trace) bool {
	at, first := t.scan(trace)
	return first && at == len(trace.Steps)-1
}

// maxPrefix is the most commands that [Isolation.PrefixShowingFault] returns. A longer prefix is not worth shrinking into an
// example.
const maxPrefix = 50

// PrefixShowingFault returns the trace up to the first reply that shows the fault, with all header lines. It returns
// nil if there is no such reply early in the trace.
func (t Isolation) PrefixShowingFault(trace *cases.Trace) *cases.Trace {
	at, _ := t.scan(trace)
	if at < 0 || at >= maxPrefix {
		return nil
	}
	prefix := cases.NewTrace(trace.Model, trace.Config, trace.Commands()[:at+1])
	// Make the prefix state every header line, even those that the trace omits.
	prefix.Config.Absent = nil
	return prefix
}

// maxShrunk limits how many traces [Isolation.Search] shrinks. It shrinks a trace in which another fault shows before the
// isolated one, to remove the commands that trigger that other fault.
const maxShrunk = 20

// Search yields traces that show the isolated fault; see [Isolation.Holds]. It tries variations of the example (which may be
// nil), then the known traces, and then random traces. It uses only one batch of random traces unless thorough is set.
func (t Isolation) Search(example *cases.Trace, known []*cases.Trace, thorough bool) iter.Seq[*cases.Trace] {
	showsLast := func(trace *cases.Trace) bool {
		at, _ := t.scan(trace)
		return at >= 0 && at == len(trace.Steps)-1
	}
	return func(yield func(*cases.Trace) bool) {
		shrunk := 0
		// The first pass, with batch == -1, tries the variations of the example and the known traces. Each later pass tries
		// one batch of random traces.
		for batch := -1; batch <= 0 || thorough && batch*randomBatch < randomTraces; batch++ {
			traces := slices.Concat(reduce.Variations(example), known)
			if batch >= 0 {
				traces = t.engine.Random(batch)
			}
			for _, trace := range traces {
				prefix := t.PrefixShowingFault(trace)
				// If another fault shows earlier in the prefix, shrink the prefix to remove the commands that trigger it.
				if prefix != nil && !t.Holds(prefix) && shrunk < maxShrunk {
					prefix, shrunk = reduce.ShrinkWhile(t.engine.exercise, prefix, showsLast), shrunk+1
				}
				if prefix != nil && t.Holds(prefix) && !yield(prefix) {
					return
				}
			}
		}
	}
}
