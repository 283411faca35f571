package grader

import (
	"context"
	"errors"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/diagnosis"
	"isrgrade/reference"
)

// rareLong is how many long traces there are among the thousands, and rareCommands how
// long they are at most.
const rareLong, rareCommands = 160, 320

// thousands are traces that were chosen for nothing, and what programs of mistakes print
// on them.
type thousands struct {
	*knowledge
	traces []*cases.Trace
}

func thousandsOf(k *knowledge, seed uint64) *thousands {
	return &thousands{k, slices.Concat(k.invent(nil, seed, shortTraces, shortCommands), k.invent(nil, seed+5, rareLong, rareCommands))}
}

// from gives a function that gives the first of the traces on which another set prints
// something else than this one, or nil.
func (all *thousands) from(set diagnosis.Set) (parting func(diagnosis.Set) *cases.Trace) {
	var lines [][]reference.Line // by trace; found out when they are needed first
	return func(other diagnosis.Set) *cases.Trace {
		program := all.track().Program(other)
		for i, trace := range all.traces {
			if i == len(lines) {
				lines = append(lines, linesOf(all.track().Program(set), trace))
			}
			if !givesThe(lines[i], program, trace) {
				return trace
			}
		}
		return nil
	}
}

// linesOf gives what a program prints for a trace as data, which costs half of the text.
func linesOf(program diagnosis.Program, trace *cases.Trace) []reference.Line {
	var lines []reference.Line
	program.Begin(trace)
	for line := program.Next(); line != nil; line = program.Next() {
		lines = append(lines, line.Clone())
	}
	return lines
}

func givesThe(lines []reference.Line, program diagnosis.Program, trace *cases.Trace) bool {
	program.Begin(trace)
	for i := range lines {
		if line := program.Next(); line == nil || !line.Equal(&lines[i]) {
			return false
		}
	}
	return program.Next() == nil
}

// searched gives a shortest trace of the worlds that are searched quickly on which the
// sets differ, or nil.
func (all *thousands) searched(ctx context.Context, set, other diagnosis.Set) (*cases.Trace, error) {
	found, err := gen.ShortestBetween(ctx, all.exercise.Quickly(), madeOf(set), madeOf(other))
	return found.Trace, err
}

// rareNeighbours are the neighbours with other names than a set that none of the traces tells from it
// that every program is asked about.
func rareNeighbours(t *testing.T, k *knowledge, set diagnosis.Set) []diagnosis.Set {
	t.Helper()
	telling, err := k.telling()
	if err != nil {
		t.Fatal(err)
	}
	search := diagnosis.Search{Track: k.track()}
	parting := (&thousands{k, telling}).from(set)
	return search.Neighbours(set, func(other diagnosis.Set) bool {
		return changesAName(k.track(), set, other) && parting(other) == nil
	})
}

// showing gives a set as a diagnosis has it by then: without members that the others hide
// nearly everywhere.
func showing(t *testing.T, k *knowledge, set diagnosis.Set) diagnosis.Set {
	t.Helper()
	telling, err := k.telling()
	if err != nil {
		t.Fatal(err)
	}
	parting := (&thousands{k, slices.Concat(k.short(0, window), telling)}).from(set)
	for i := len(set) - 1; i >= 0; i-- {
		if parting(set.Without(i)) == nil {
			set = set.Without(i)
		}
	}
	return set
}

// gatheringSeed is far from the seeds of the traces that anything is measured with.
const gatheringSeed = 1_000_000

// demand is a pair that a trace is to tell apart.
type demand struct{ set, other diagnosis.Set }

func (d *demand) met(track *diagnosis.Track, trace *cases.Trace) bool {
	return differ(track.Program(d.set), track.Program(d.other), trace)
}

// gathering chooses the traces that are kept.
type gathering struct {
	all     *thousands
	kept    []*cases.Trace
	demands []demand
}

// take keeps a trace for each rare neighbour of a set that none tells from it so far. For a
// single mistake it is searched where the thousands have none: for larger sets that found
// four in a thousand.
func (g *gathering) take(t *testing.T, set diagnosis.Set, search bool) {
	t.Helper()
	parting := g.all.from(set)
	for _, other := range rareNeighbours(t, g.all.knowledge, set) {
		pair := demand{set, other}
		told := slices.ContainsFunc(g.kept, func(trace *cases.Trace) bool { return pair.met(g.all.track(), trace) })
		if !told {
			trace := parting(other)
			if trace == nil && search && !g.all.track().HasUnlisted(other) {
				var err error
				if trace, err = g.all.searched(t.Context(), set, other); err != nil {
					t.Fatal(err)
				}
			}
			if trace == nil {
				continue
			}
			g.kept = append(g.kept, shorter(g.all.track(), pair, trace))
		}
		g.demands = append(g.demands, pair)
	}
}

// shorter drops commands as long as the pair is told apart and the trace is long: a trace of
// the least commands would tell few other pairs.
func shorter(track *diagnosis.Track, pair demand, trace *cases.Trace) *cases.Trace {
	for size := len(trace.Steps); size > 0 && len(trace.Steps) > shortCommands; size /= 2 {
		for from := 0; from < len(trace.Steps); {
			smaller := withoutCommands(trace, from, min(from+size, len(trace.Steps)))
			if smaller != nil && pair.met(track, smaller) {
				trace = smaller
			} else {
				from += size
			}
		}
	}
	return trace
}

// needed drops every trace without which all demands are met.
func (g *gathering) needed() []*cases.Trace {
	meets := make([][]bool, len(g.demands))
	times := make([]int, len(g.demands)) // how many traces meet the demand
	for i := range g.demands {
		for _, trace := range g.kept {
			met := g.demands[i].met(g.all.track(), trace)
			meets[i] = append(meets[i], met)
			if met {
				times[i]++
			}
		}
	}
	var needed []*cases.Trace
	for at, trace := range g.kept {
		only := false
		for i := range g.demands {
			only = only || meets[i][at] && times[i] == 1
		}
		if only {
			needed = append(needed, trace)
			continue
		}
		for i := range g.demands {
			if meets[i][at] {
				times[i]--
			}
		}
	}
	return needed
}

// singles are the sets of one member that is neither unlisted nor a spelling, in each of its ways.
func singles(track *diagnosis.Track) []diagnosis.Set {
	var all []diagnosis.Set
	for entry, one := range track.Entries {
		for way := range one.Ways {
			if !one.Unlisted && !one.Spelling {
				all = append(all, diagnosis.Set{{Entry: entry, Way: way}})
			}
		}
	}
	return all
}

// gathered chooses the traces for every mistake alone and for thousands of random sets. Most of
// these are variations of one that needed a new trace: a few mistakes hide far more than the others.
func gathered(t *testing.T, known *knowledge) []*cases.Trace {
	t.Helper()
	g := gathering{all: thousandsOf(known, gatheringSeed)}
	for _, set := range singles(known.track()) {
		g.take(t, set, true)
	}
	const sets, variations, setsAPool = 3000, 6, 50
	random := rand.New(rand.NewPCG(2, 11))
	var promising []diagnosis.Set
	for n := range sets {
		if n%setsAPool == 0 {
			g.all = thousandsOf(known, gatheringSeed+uint64(n))
		}
		var start diagnosis.Set
		if n%4 > 0 && len(promising) > 0 {
			at := random.IntN(len(promising))
			start = promising[at].Without(random.IntN(len(promising[at])))
			promising = slices.Delete(promising, at, at+1)
		}
		before := len(g.kept)
		set := filledSet(random, known.track(), start, max(len(start)+1, 2+random.IntN(3)), func(int) bool { return true })
		if g.take(t, showing(t, known, set), false); len(g.kept) > before {
			promising = append(promising, slices.Repeat([]diagnosis.Set{set}, variations)...)
		}
	}
	return g.needed()
}

// Where thousands of traces tell a set from a neighbour, the kept ones tell nine of ten: of
// sets that they were not chosen for.
func TestTheKeptTracesTellSetsFromNeighboursWhereThousandsDo(t *testing.T) {
	if testing.Short() {
		t.Skip("each set is held against its neighbours on thousands of traces")
	}
	inEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		known := newKnowledge(exercise)
		if *update {
			writeTraces(t, filepath.FromSlash(apartFile(exercise)), gathered(t, known))
			return
		}
		kept, err := keptTraces(exercise, apartFile(exercise))
		if err != nil {
			t.Fatal(err)
		}
		all, told, apart := thousandsOf(known, freshSeed), 0, 0
		random := rand.New(rand.NewPCG(measureSeed(), 13))
		for apart < 40 {
			set := showing(t, known, randomSet(random, known.track(), 1+random.IntN(3), func(int) bool { return true }))
			parting := all.from(set)
			for _, other := range rareNeighbours(t, known, set) {
				if parting(other) == nil {
					continue
				}
				apart++
				pair := demand{set, other}
				if slices.ContainsFunc(kept, func(trace *cases.Trace) bool { return pair.met(known.track(), trace) }) {
					told++
				}
			}
		}
		t.Logf("%d of %d", told, apart)
		if told*10 < apart*9 {
			t.Errorf("of %d neighbours that thousands of traces tell apart the %d kept ones tell %d. Run this test with -update", apart, len(kept), told)
		}
	})
}

func TestTheTracesForOneMistakeTellItFromEveryNeighbourThatAllRareOnesDo(t *testing.T) {
	if testing.Short() {
		t.Skip("each mistake is held against all of its neighbours")
	}
	forEachTrack(t, func(t *testing.T, suite *Suite) {
		rare, errRare := suite.known.rarely()
		alone, errAlone := suite.known.rarelyAlone()
		if err := errors.Join(errRare, errAlone); err != nil {
			t.Fatal(err)
		}
		if *update {
			alone = nil
		}
		track, kept := suite.known.track(), slices.Clone(alone)
		for _, set := range singles(track) {
			parting := (&thousands{suite.known, rare}).from(set)
			for _, other := range inquiryInto(t, suite, set).rivalsOf(set) {
				pair := demand{set, other}
				if slices.ContainsFunc(kept, func(trace *cases.Trace) bool { return pair.met(track, trace) }) {
					continue
				}
				if trace := parting(other); trace != nil {
					kept = append(kept, trace)
				}
			}
		}
		if *update {
			writeTraces(t, filepath.FromSlash(aloneFile(suite.exercise)), kept)
		} else if len(kept) > len(alone) {
			t.Errorf("%d traces are missing. Run this test with -update", len(kept)-len(alone))
		}
	})
}
