package diagnosis

import (
	"isrgrade/cases"
)

// Answers holds hashes of the output of some hypotheses on some traces.
type Answers struct {
	traces  []*cases.Trace
	printed map[string][]answer // by the key of a set, then by trace
}

// answer is a hash of a program's output on a trace. A collision only costs an experiment: the
// output of a student's program is never compared this way.
type answer uint64

// Answers runs each hypothesis on the traces, unless memory has the result. The cache identifies a
// list of traces by its first trace and its length.
func (t *Track) Answers(memory *Memory, sets []Set, traces []*cases.Trace) *Answers {
	a := &Answers{traces: traces, printed: map[string][]answer{}}
	if len(traces) == 0 {
		return a
	}
	for _, set := range sets {
		id := memoryKey{set.Key(), traces[0], len(traces)}
		printed, known := memory.recall(id)
		if !known {
			printed = answersOf(t.Program(set), traces)
			memory.keep(id, printed)
		}
		a.printed[id.set] = printed
	}
	return a
}

func answersOf(program Program, traces []*cases.Trace) []answer {
	answers := make([]answer, len(traces))
	for i, trace := range traces {
		answers[i] = answerOf(program, trace)
	}
	return answers
}

func answerOf(program Program, trace *cases.Trace) (all answer) {
	program.Begin(trace)
	for line := program.Next(); line != nil; line = program.Next() {
		all = all.with(int64(line.Shape), line.Time, int64(len(line.Values))).with(line.Values...)
	}
	return all
}

// with mixes numbers into the hash. A library hash would add a third to the simulation time.
func (a answer) with(numbers ...int64) answer {
	const goldenRatio = 0x9e3779b97f4a7c15
	for _, number := range numbers {
		a = (a ^ a>>32 ^ answer(number) + 1) * goldenRatio
	}
	return a
}

// Divisive returns the trace that splits the hypotheses into the most classes, or nil if none splits
// them.
func (a *Answers) Divisive(sets []Set) *cases.Trace {
	var best *cases.Trace
	maxSplit, all := 1, a.of(sets)
	for i, trace := range a.traces {
		different := map[answer]bool{}
		for _, printed := range all {
			different[printed[i]] = true
		}
		if len(different) > maxSplit {
			best, maxSplit = trace, len(different)
		}
	}
	return best
}

// Refuting returns the trace on which the most alternatives differ from set, or nil if none differs.
func (a *Answers) Refuting(set Set, rivals []Set) *cases.Trace {
	var best *cases.Trace
	maxSplit, own, others := 0, a.printed[set.Key()], a.of(rivals)
	for i, trace := range a.traces {
		refuted := 0
		for _, printed := range others {
			if printed[i] != own[i] {
				refuted++
			}
		}
		if refuted > maxSplit {
			best, maxSplit = trace, refuted
		}
	}
	return best
}

// of returns the answers of the hypotheses, indexed by hypothesis and then by trace.
func (a *Answers) of(sets []Set) [][]answer {
	all := make([][]answer, len(sets))
	for i, set := range sets {
		all[i] = a.printed[set.Key()]
	}
	return all
}
