package diagnosis

import (
	"isrgrade/cases"
)

// Answers holds hashes of the output of some hypotheses on some traces.
type Answers struct {
	traces  []*cases.Trace
	printed map[string][]answer // indexed by Set.Key, then by the index of the trace
}

// An answer is a hash of a hypothesis's output on a trace. A hash collision can only cause a useful
// experiment to be missed, because the output of a student's program is never compared by hash.
type answer uint64

// Answers simulates each hypothesis on the traces, or takes the result from the given [Cache], which is a
// cache. The cache identifies a list of traces by its first trace and its length.
func (t *Track) Answers(memory *Cache, sets []Hypothesis, traces []*cases.Trace) *Answers {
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

// The method with mixes numbers into the hash. A hash function from the standard library would make the
// simulation a third slower.
func (a answer) with(numbers ...int64) answer {
	const goldenRatio = 0x9e3779b97f4a7c15
	for _, number := range numbers {
		a = (a ^ a>>32 ^ answer(number) + 1) * goldenRatio
	}
	return a
}

// Divisive returns the trace on which the hypotheses have the greatest number of different outputs, or nil
// if they agree on every trace.
func (a *Answers) Divisive(sets []Hypothesis) *cases.Trace {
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

// Refuting returns the trace on which the greatest number of rival hypotheses differ in output from the
// hypothesis set. It returns nil if no rival differs on any trace.
func (a *Answers) Refuting(set Hypothesis, rivals []Hypothesis) *cases.Trace {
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

// The method of returns the answers of the hypotheses, indexed by hypothesis and then by trace.
func (a *Answers) of(sets []Hypothesis) [][]answer {
	all := make([][]answer, len(sets))
	for i, set := range sets {
		all[i] = a.printed[set.Key()]
	}
	return all
}
