package main

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/diagnosis"
)

const (
	probeSeeds = 25 // the probes are chosen from the suites of this many seeds
	maxProbes  = 12 // each costs one more run of every failing program
)

// writeProbes chooses and writes a track's probes, which are extra traces that are run on failing programs to
// tell mistakes apart. It greedily picks the traces that distinguish the most hypotheses of up to two
// mistakes. The first pass assumes that the built-in cases are run as well. The second pass does not,
// because a user who checks a single stage runs only a few of those cases.
func writeProbes(ctx context.Context, exercise *gen.Exercise) error {
	builtIn, err := exercise.BuiltIn()
	if err != nil {
		return err
	}
	var candidates, chosen []cases.Case
	for seed := range uint64(probeSeeds) {
		suite, err := gen.Suite(ctx, exercise, gen.Options{Seed: seed + 1, Count: gen.MaxTraces})
		if err != nil {
			return err
		}
		candidates = append(candidates, suite.Cases...)
	}
	p := newPartitioner(diagnosis.NewTrack(&exercise.Track))
	for _, alsoRun := range [][]cases.Case{builtIn, nil} {
		classes, count := make([]int, len(p.hypotheses)), 1
		for _, c := range slices.Concat(alsoRun, chosen) {
			classes, count = p.refine(classes, c.Trace)
		}
		for len(chosen) < maxProbes {
			best := -1
			for i := range candidates {
				if _, n := p.refine(classes, candidates[i].Trace); n > count {
					best, count = i, n
				}
			}
			if best < 0 {
				break
			}
			classes, _ = p.refine(classes, candidates[best].Trace)
			chosen = append(chosen, candidates[best])
		}
	}
	return saveProbes(filepath.Join("cases", exercise.ID, "probes"), chosen)
}

// A partitioner sorts hypotheses into classes by what they print, by partition refinement.
type partitioner struct {
	track      *diagnosis.Track
	hypotheses []diagnosis.Hypothesis
	hashes     map[*cases.Trace][]uint64 // for each trace, the hash of each hypothesis's output
}

// newPartitioner returns a partitioner of the correct program, each single mutation, and each compatible
// pair of mutations in their first variants.
func newPartitioner(track *diagnosis.Track) *partitioner {
	p := &partitioner{track: track, hypotheses: append(singleMutations(track), nil), hashes: map[*cases.Trace][]uint64{}}
	for _, h := range singleMutations(track) {
		for other := range h[0].Entry {
			if variant := h[0].Way; variant == 0 && track.Compatible(h[0].Entry, other) {
				p.hypotheses = append(p.hypotheses, h.With(diagnosis.Mutation{Entry: other}))
			}
		}
	}
	return p
}

// refine takes the class number of each hypothesis, and splits each class whose members print different
// output on the trace. It returns the new class numbers and the number of classes.
func (p *partitioner) refine(classes []int, trace *cases.Trace) ([]int, int) {
	for _, h := range p.hypotheses[len(p.hashes[trace]):] { // the loop is empty if this trace's hashes are already cached
		hash := fnv.New64a()
		fmt.Fprintln(hash, p.track.Lines(h, trace))
		p.hashes[trace] = append(p.hashes[trace], hash.Sum64())
	}
	type subclass struct {
		class  int
		output uint64
	}
	finer, numbers := make([]int, len(classes)), map[subclass]int{}
	for i, class := range classes {
		key := subclass{class, p.hashes[trace][i]}
		if _, seen := numbers[key]; !seen {
			numbers[key] = len(numbers)
		}
		finer[i] = numbers[key]
	}
	return finer, len(numbers)
}

// singleMutations returns the hypotheses that consist of a single mutation: one for each variant of each
// mistake, and one for each stage that a program may leave unimplemented.
func singleMutations(track *diagnosis.Track) []diagnosis.Hypothesis {
	var all []diagnosis.Hypothesis
	for entry, e := range track.Entries {
		if isDecoy, isRewrite := e.Unlisted, e.Spelling; isDecoy || isRewrite {
			continue
		}
		for variant := range e.Ways {
			all = append(all, diagnosis.Hypothesis{{Entry: entry, Way: variant}})
		}
	}
	return all
}

func saveProbes(folder string, chosen []cases.Case) error {
	if err := errors.Join(os.RemoveAll(folder), os.Mkdir(folder, 0o755)); err != nil {
		return err
	}
	for i, c := range chosen {
		bare := cases.NewTrace(c.Trace.Model, c.Trace.Config, c.Trace.Commands())
		bare.Intro = []string{fmt.Sprintf(" Probe %d, chosen for the pairs of mistakes that it tells apart.", i+1)}
		if err := os.WriteFile(filepath.Join(folder, fmt.Sprintf("%02d.trace", i+1)), []byte(bare.String()), 0o644); err != nil {
			return err
		}
	}
	return nil
}
