package mistakesearch

import (
	"isrgrade/cases"
)

// Answers is a table of what each hypothesis would print for each trace, as hashes. It serves to choose the
// trace for the next experiment.
type Answers struct {
	traces []*cases.Trace
	hashes map[string][]outputHash // indexed by Hypothesis.Key, then by the index of the trace
}

// An outputHash is a hash of a hypothesis's output on a trace. A hash collision can only cause a useful
// experiment to be missed, because the output of a student's program is never compared by hash.
type outputHash uint64

// Answers simulates each hypothesis on the traces, or takes the result from the cache, which
// identifies a list of traces by its first trace and its length.
func (t *Track) Answers(cache *Cache, hypotheses []Hypothesis, traces []*cases.Trace) *Answers {
	a := &Answers{traces: traces, hashes: map[string][]outputHash{}}
	if len(traces) == 0 {
		return a
	}
	for _, h := range hypotheses {
		key := cacheKey{h.Key(), traces[0], len(traces)}
		hashes, cached := cache.get(key)
		if !cached {
			hashes = hashOutputs(t.Program(h), traces)
			cache.put(key, hashes)
		}
		a.hashes[key.hypothesis] = hashes
	}
	return a
}

func hashOutputs(program Program, traces []*cases.Trace) []outputHash {
	hashes := make([]outputHash, len(traces))
	for i, trace := range traces {
		hashes[i] = hashOutput(program, trace)
	}
	return hashes
}

func hashOutput(program Program, trace *cases.Trace) (hash outputHash) {
	program.Begin(trace)
	for line := program.Next(); line != nil; line = program.Next() {
		hash = hash.mix(int64(line.Shape), line.Time, int64(len(line.Values))).mix(line.Values...)
	}
	return hash
}

// mix mixes numbers into the hash. A hash function from the standard library would make the
// simulation a third slower.
func (a outputHash) mix(numbers ...int64) outputHash {
	const goldenRatio = 0x9e3779b97f4a7c15
	for _, number := range numbers {
		a = (a ^ a>>32 ^ outputHash(number) + 1) * goldenRatio
	}
	return a
}

// MostDiscriminating returns the trace on which the hypotheses have the greatest number of different outputs, or nil
// if they agree on every trace.
func (a *Answers) MostDiscriminating(hypotheses []Hypothesis) *cases.Trace {
	var best *cases.Trace
	maxSplit, all := 1, a.hashesOf(hypotheses)
	for i, trace := range a.traces {
		different := map[outputHash]bool{}
		for _, hashes := range all {
			different[hashes[i]] = true
		}
		if len(different) > maxSplit {
			best, maxSplit = trace, len(different)
		}
	}
	return best
}

// Refuting returns the trace on which the greatest number of alternatives differ in output from h. It
// returns nil if none differs on any trace.
func (a *Answers) Refuting(h Hypothesis, alternatives []Hypothesis) *cases.Trace {
	var best *cases.Trace
	maxSplit, expected, others := 0, a.hashes[h.Key()], a.hashesOf(alternatives)
	for i, trace := range a.traces {
		refuted := 0
		for _, hashes := range others {
			if hashes[i] != expected[i] {
				refuted++
			}
		}
		if refuted > maxSplit {
			best, maxSplit = trace, refuted
		}
	}
	return best
}

// hashesOf returns the hashes of the hypotheses' outputs, indexed by hypothesis and then by trace.
func (a *Answers) hashesOf(hypotheses []Hypothesis) [][]outputHash {
	all := make([][]outputHash, len(hypotheses))
	for i, h := range hypotheses {
		all[i] = a.hashes[h.Key()]
	}
	return all
}
