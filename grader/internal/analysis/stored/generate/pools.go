package main

import (
	"context"
	"math/rand/v2"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/analysis/stored"
	"isrgrade/grader/mistakesearch"
	"isrgrade/internal/testing/faults"
)

// A pool is a stored set of traces with which the diagnosis tells similar hypotheses apart. To build a
// pool, this file lists the pairs of hypotheses that have the same output on all traces that a diagnosis
// runs before that pool. It then greedily picks traces that split those pairs, that is, traces on which the
// two outputs differ.

// A pair holds the simulators of a hypothesis and of an alternative to it.
type pair [2]mistakesearch.Program

func (p pair) splitBy(trace *cases.Trace) bool { return mistakesearch.Differ(p[0], p[1], trace) }

// unsplitPairs returns the pairs of hypotheses that are not yet told apart. It pairs each given hypothesis
// with every alternative that prints the same output on the built-in cases and on the earlier traces.
func unsplitPairs(
	exercise *gen.Exercise, hypotheses []mistakesearch.Hypothesis, earlier []*cases.Trace,
) ([]pair, error) {
	builtIn, err := exercise.BuiltIn()
	track := mistakesearch.NewTrack(&exercise.Track)
	var pairs []pair
	for _, h := range hypotheses {
		search := mistakesearch.Search{Track: track}
		for _, c := range builtIn {
			run := mistakesearch.Observation{Trace: c.Trace, Printed: track.Lines(h, c.Trace)}
			search.Runs = append(search.Runs, run)
		}
		for _, other := range search.Alternatives(h) {
			if p := (pair{track.Program(h), track.Program(other)}); !slices.ContainsFunc(earlier, p.splitBy) {
				pairs = append(pairs, p)
			}
		}
	}
	return pairs, err
}

// randomHypotheses draws hypotheses of one to four mistakes.
func randomHypotheses(exercise *gen.Exercise, count int) []mistakesearch.Hypothesis {
	random := rand.New(rand.NewPCG(1, 19))
	hypotheses := make([]mistakesearch.Hypothesis, count)
	for i := range hypotheses {
		hypotheses[i] = faults.None(exercise).Draw(random, exercise, 1+i%4) // catalogue mistakes only
	}
	return hypotheses
}

// greedyCover chooses at most limit traces by greedy set cover. At each step it takes the trace that
// splits the most pairs that are not yet split.
func greedyCover(pairs []pair, traces []*cases.Trace, limit int) []*cases.Trace {
	splits := make([][]int, len(traces)) // for each trace, the indices of the remaining pairs that it splits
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

// writeLongPool builds and writes the pool [stored.Long]. It chooses from long random traces and from
// prefixes of the exam's traces.
func writeLongPool(ctx context.Context, exercise *gen.Exercise) error {
	const examTraces, examCommands = 20, 2_000
	const randomTraces, randomCommands = 60, 1_000
	const hypotheses, limit = 40, 8
	exam, err := gen.NewExam(ctx, exercise)
	if err != nil {
		return err
	}
	traces := faults.Random(exercise, poolSeed, randomTraces, randomCommands)
	for i := 0; i < len(exam.Cases); i += 1 + len(exam.Cases)/examTraces {
		trace := exam.Cases[i].Trace
		traces = append(traces, cases.NewTrace(trace.Model, trace.Config, trace.Commands()[:min(examCommands, len(trace.Steps))]))
	}
	pairs, err := unsplitPairs(exercise, randomHypotheses(exercise, hypotheses), nil)
	if err != nil {
		return err
	}
	return writePool(exercise, stored.Long, greedyCover(pairs, traces, limit))
}

// writeRarePool builds and writes the pool [stored.Rare]. For each pair that the pool [stored.Long] does not
// split, it searches thousands of random traces for one that does.
func writeRarePool(_ context.Context, exercise *gen.Exercise) error {
	const hypotheses = 1_000
	const shortTraces, shortCommands = 3_000, 20
	const longTraces, longCommands = 160, 320
	earlier, err := stored.Long.Traces(&exercise.Track)
	if err != nil {
		return err
	}
	singles := singleMutations(mistakesearch.NewTrack(&exercise.Track))
	pairs, err := unsplitPairs(exercise, append(singles, randomHypotheses(exercise, hypotheses)...), earlier)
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
			kept = append(kept, reduce.DropCommands(traces[at], func(t *cases.Trace) bool { return t != nil && len(t.Steps) >= shortCommands && p.splitBy(t) }))
		}
	}
	return writePool(exercise, stored.Rare, kept)
}

// singleMutations returns the hypotheses that consist of a single mutation: one for each variant of each
// mistake, and one for each stage that a program may leave unimplemented.
func singleMutations(track *mistakesearch.Track) []mistakesearch.Hypothesis {
	var all []mistakesearch.Hypothesis
	for _, mutation := range track.Mutations(func(e mistakesearch.Entry) bool { return !e.IsDecoy && !e.IsRewrite }) {
		all = append(all, mistakesearch.Hypothesis{mutation})
	}
	return all
}
