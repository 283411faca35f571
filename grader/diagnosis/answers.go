package diagnosis

import (
	"isrgrade/cases"
)

// Answers are what the programs of some sets print on some traces. They are found out
// once, for sets of which fewer and fewer are left.
type Answers struct {
	traces  []*cases.Trace
	printed map[string][]answer // by the key of a set, then by trace
}

// answer stands for all that a program prints on a trace: a hash. Where two collide, a question
// is not asked; no answer of a student's program is ever compared by it.
type answer uint64

// Answers plays every trace with the program of every set that the memory does not
// know. The traces must be the same each time that they begin with the same one and are
// as many.
func (t *Track) Answers(memory *Memory, sets []Set, traces []*cases.Trace) *Answers {
	a := &Answers{traces: traces, printed: map[string][]answer{}}
	if len(traces) == 0 {
		return a
	}
	for _, set := range sets {
		id := remembered{set.Key(), traces[0], len(traces)}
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

// with mixes numbers in. Turning them into bytes for a library's hash costs a third of playing.
func (a answer) with(numbers ...int64) answer {
	const goldenRatio = 0x9e3779b97f4a7c15
	for _, number := range numbers {
		a = (a ^ a>>32 ^ answer(number) + 1) * goldenRatio
	}
	return a
}

// Divisive gives the trace on which the sets, of those that were played, print the most
// different answers, or nil when they print the same on all of them.
func (a *Answers) Divisive(sets []Set) *cases.Trace {
	var best *cases.Trace
	most, all := 1, a.of(sets)
	for i, trace := range a.traces {
		different := map[answer]bool{}
		for _, printed := range all {
			different[printed[i]] = true
		}
		if len(different) > most {
			best, most = trace, len(different)
		}
	}
	return best
}

// Refuting gives the trace on which the most of the rivals print otherwise than the set, or
// nil when none does on any.
func (a *Answers) Refuting(set Set, rivals []Set) *cases.Trace {
	var best *cases.Trace
	most, own, others := 0, a.printed[set.Key()], a.of(rivals)
	for i, trace := range a.traces {
		refuted := 0
		for _, printed := range others {
			if printed[i] != own[i] {
				refuted++
			}
		}
		if refuted > most {
			best, most = trace, refuted
		}
	}
	return best
}

// of gives what the sets print, each by trace.
func (a *Answers) of(sets []Set) [][]answer {
	all := make([][]answer, len(sets))
	for i, set := range sets {
		all[i] = a.printed[set.Key()]
	}
	return all
}
