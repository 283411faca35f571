package main

import (
	"context"
	"math/rand/v2"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/analysis/stored"
	"isrgrade/grader/internal/measure/faults"
)

// A pool is a stored set of traces with which the diagnosis tells similar hypotheses apart. To build a
// pool, this file lists the pairs of hypotheses that have the same output on all traces that a diagnosis
// runs before that pool. It then greedily picks traces that split those pairs, that is, traces on which the
// two outputs differ.

// A pair holds the simulators of a hypothesis and of an alternative to it.
type pair [2]diagnosis.Program

func (p pair) splitBy(trace *cases.Trace) bool { return diagnosis.Differ(p[0], p[1], trace) }

// openPairs returns the pairs of hypotheses that are not yet told apart. It pairs each given hypothesis
// with every alternative that prints the same output on the built-in cases and on the traces in the last
// argument.
func openPairs(exercise *gen.Exercise, sets []diagnosis.Hypothesis, earlier []*cases.Trace) ([]pair, error) {
	builtIn, err := exercise.BuiltIn()
	track := diagnosis.NewTrack(&exercise.Track)
	var pairs []pair
	for _, set := range sets {
		search := diagnosis.Search{Track: track}
		for _, one := range builtIn {
			search.Runs = append(search.Runs, diagnosis.Run{Trace: one.Trace, Printed: track.Lines(set, one.Trace)})
		}
		for _, other := range search.Alternatives(set) {
			if p := (pair{track.Program(set), track.Program(other)}); !slices.ContainsFunc(earlier, p.splitBy) {
				pairs = append(pairs, p)
			}
		}
	}
	return pairs, err
}

// randomSets draws hypotheses of one to four mistakes.
func randomSets(exercise *gen.Exercise, count int) []diagnosis.Hypothesis {
	random := rand.New(rand.NewPCG(1, 19))
	sets := make([]diagnosis.Hypothesis, count)
	for i := range sets {
		for _, made := range faults.None(exercise).Draw(random, exercise, 1+i%4) {
			sets[i] = append(sets[i], diagnosis.Mutation{Entry: made.Entry, Way: made.Variant})
		}
	}
	return sets
}

// cover greedily chooses at most limit traces. At each step it takes the trace that splits the most pairs
// that are not yet split.
func cover(pairs []pair, traces []*cases.Trace, limit int) []*cases.Trace {
	splits := make([][]int, len(traces))
	for i, trace := range traces {
		for k, p := range pairs {
			if p.splitBy(trace) {
				splits[i] = append(splits[i], k)
			}
		}
	}
	var chosen []*cases.Trace
	for len(chosen) < limit {
		best := slices.Clone(slices.MaxFunc(splits, func(a, b []int) int { return len(a) - len(b) }))
		if len(best) == 0 {
			break
		}
		chosen = append(chosen, traces[slices.IndexFunc(splits, func(s []int) bool { return slices.Equal(s, best) })])
		for i := range splits {
			splits[i] = slices.DeleteFunc(splits[i], func(k int) bool { _, done := slices.BinarySearch(best, k); return done })
		}
	}
	return chosen
}

// poolSeed is far from the seeds that the evaluation uses, so that accuracy is never measured on the traces
// from which the pools were chosen.
const poolSeed = 1_000_000

// long builds and writes the pool [stored.Long]. It chooses from long random traces and from prefixes of
// the exam's traces.
func long(ctx context.Context, exercise *gen.Exercise) error {
	const examTraces, examCommands, randomTraces, randomCommands, sets, limit = 20, 2_000, 60, 1_000, 40, 8
	exam, err := gen.NewExam(ctx, exercise)
	if err != nil {
		return err
	}
	traces := faults.Random(exercise, poolSeed, randomTraces, randomCommands)
	for i := 0; i < len(exam.Cases); i += 1 + len(exam.Cases)/examTraces {
		trace := exam.Cases[i].Trace
		traces = append(traces, cases.NewTrace(trace.Model, trace.Config, trace.Commands()[:min(examCommands, len(trace.Steps))]))
	}
	pairs, err := openPairs(exercise, randomSets(exercise, sets), nil)
	if err != nil {
		return err
	}
	return writePool(exercise, stored.Long, cover(pairs, traces, limit))
}

// rare builds and writes the pool [stored.Rare]. For each pair that the pool [stored.Long] does not split,
// it searches thousands of random traces for one that does.
func rare(_ context.Context, exercise *gen.Exercise) error {
	const sets, shortTraces, shortCommands, longTraces, longCommands = 1_000, 3_000, 20, 160, 320
	earlier, err := stored.Long.Traces(&exercise.Track)
	if err != nil {
		return err
	}
	pairs, err := openPairs(exercise, append(singles(diagnosis.NewTrack(&exercise.Track)), randomSets(exercise, sets)...), earlier)
	if err != nil {
		return err
	}
	traces := slices.Concat(faults.Random(exercise, poolSeed+1, shortTraces, shortCommands), faults.Random(exercise, poolSeed+2, longTraces, longCommands))
	var kept []*cases.Trace
	for _, p := range pairs {
		if slices.ContainsFunc(kept, p.splitBy) {
			continue
		}
		// Shorten the trace, but not below shortCommands commands, so that it may split other pairs too.
		if at := slices.IndexFunc(traces, p.splitBy); at >= 0 {
			kept = append(kept, reduce.Commands(traces[at], func(t *cases.Trace) bool { return t != nil && len(t.Steps) >= shortCommands && p.splitBy(t) }))
		}
	}
	return writePool(exercise, stored.Rare, kept)
}
