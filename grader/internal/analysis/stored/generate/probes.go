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

// probes chooses and writes a track's probes, which are extra traces that are run on failing programs to
// tell mistakes apart. It greedily picks the traces that distinguish the most hypotheses of up to two
// mistakes. The first pass assumes that the built-in cases are run as well. The second pass does not,
// because a user who checks a single stage runs only a few of those cases.
func probes(ctx context.Context, exercise *gen.Exercise) error {
	builtIn, err := exercise.BuiltIn()
	if err != nil {
		return err
	}
	var pool, chosen []cases.Case
	for seed := range uint64(probeSeeds) {
		suite, err := gen.Suite(ctx, exercise, gen.Options{Seed: seed + 1, Count: gen.MaxTraces})
		if err != nil {
			return err
		}
		pool = append(pool, suite.Cases...)
	}
	p := newPartitioner(diagnosis.NewTrack(&exercise.Track))
	for _, given := range [][]cases.Case{builtIn, nil} {
		classes, count := make([]int, len(p.sets)), 1
		for _, one := range slices.Concat(given, chosen) {
			classes, count = p.refine(classes, one.Trace)
		}
		for len(chosen) < maxProbes {
			best := -1
			for i := range pool {
				if _, n := p.refine(classes, pool[i].Trace); n > count {
					best, count = i, n
				}
			}
			if best < 0 {
				break
			}
			classes, _ = p.refine(classes, pool[best].Trace)
			chosen = append(chosen, pool[best])
		}
	}
	return writeProbes(filepath.Join("cases", exercise.ID, "probes"), chosen)
}

// partitioner sorts hypotheses into classes by what they print.
type partitioner struct {
	track  *diagnosis.Track
	sets   []diagnosis.Hypothesis
	hashes map[*cases.Trace][]uint64 // for each trace, the hash of each hypothesis's output
}

func newPartitioner(track *diagnosis.Track) *partitioner {
	p := &partitioner{track: track, sets: append(singles(track), nil), hashes: map[*cases.Trace][]uint64{}}
	for _, set := range singles(track) {
		for other := range set[0].Entry {
			if set[0].Way == 0 && track.Compatible(set[0].Entry, other) {
				p.sets = append(p.sets, set.With(diagnosis.Mutation{Entry: other}))
			}
		}
	}
	return p
}

// refine takes the class number of each hypothesis, and splits each class whose members print different
// output on the trace. It returns the new class numbers and the number of classes.
func (p *partitioner) refine(classes []int, trace *cases.Trace) ([]int, int) {
	for _, set := range p.sets[len(p.hashes[trace]):] {
		hash := fnv.New64a()
		fmt.Fprintln(hash, p.track.Lines(set, trace))
		p.hashes[trace] = append(p.hashes[trace], hash.Sum64())
	}
	finer, numbers := make([]int, len(classes)), map[[2]uint64]int{}
	for i, class := range classes {
		key := [2]uint64{uint64(class), p.hashes[trace][i]}
		if _, seen := numbers[key]; !seen {
			numbers[key] = len(numbers)
		}
		finer[i] = numbers[key]
	}
	return finer, len(numbers)
}

// singles returns the hypotheses that consist of a single mutation: one for each variant of each mistake,
// and one for each stage that a program may leave unimplemented.
func singles(track *diagnosis.Track) []diagnosis.Hypothesis {
	var all []diagnosis.Hypothesis
	for entry, one := range track.Entries {
		for way := range one.Ways {
			if !one.Unlisted && !one.Spelling {
				all = append(all, diagnosis.Hypothesis{{Entry: entry, Way: way}})
			}
		}
	}
	return all
}

func writeProbes(folder string, chosen []cases.Case) error {
	if err := errors.Join(os.RemoveAll(folder), os.Mkdir(folder, 0o755)); err != nil {
		return err
	}
	for i, one := range chosen {
		bare := cases.NewTrace(one.Trace.Model, one.Trace.Config, one.Trace.Commands())
		bare.Intro = []string{fmt.Sprintf(" Probe %d, chosen for the pairs of mistakes that it tells apart.", i+1)}
		if err := os.WriteFile(filepath.Join(folder, fmt.Sprintf("%02d.trace", i+1)), []byte(bare.String()), 0o644); err != nil {
			return err
		}
	}
	return nil
}
