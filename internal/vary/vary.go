// Package vary makes variations of cases. A variation has the commands of its original, with other broker ids, request
// ids, names, times and offsets. It tests the same thing, so a program that computes its replies passes both or fails both,
// whereas one that has memorized them passes only the original.
//
// Each quantity is varied in turn, in a way that keeps the outcome of every comparison that a right program makes: see
// axis.go for times and offsets, and ids.go for ids and names. A wrong program may make other comparisons, so a change
// is accepted only if the trace still exposes the same mistakes of the catalogue.
//
// A variation depends only on the seed and on the name and input of its original.
//
// The package also makes edited cases, which have another sequence of commands; see edit.go.
package vary

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/internal/limits"
	"isrgrade/reference"
)

const (
	// maxDraws is how often a change is drawn before a smaller one is tried.
	maxDraws = 8
	// maxValues limits the different values of one quantity, because the work grows with their square. A trace that has more keeps them.
	maxValues = 2000
)

// Cases returns a variation of each case, with the name and stage of the original. A case that cannot be varied keeps
// its input; see [Unchanged]. The error is that of ctx.
func Cases(ctx context.Context, track *cases.Track, originals []cases.Case, seed uint64) ([]cases.Case, error) {
	mutants := mutantsOf(track)
	var all []cases.Case
	for _, c := range originals {
		v := varier{Rand: randomFor(seed, c.Name), track: track, mutants: mutants, original: c.Trace}
		v.exposed = v.exposedBy(c.Trace)
		trace := v.vary(ctx)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		all = append(all, cases.Case{Name: c.Name, Stage: c.Stage, Trace: withComments(trace, c)})
	}
	return all, nil
}

// mutantsOf returns a simulator for each variant of each mistake in a track's catalogue.
func mutantsOf(track *cases.Track) []reference.Simulator {
	var mutants []reference.Simulator
	for entry := range track.Catalogue {
		for variant := range track.Ways[entry] {
			mutants = append(mutants, track.NewPlayer(reference.Mutation{Entry: entry, Variant: variant}))
		}
	}
	return mutants
}

// Unchanged returns the names of the cases whose variation has the same input.
func Unchanged(originals, variations []cases.Case) []string {
	var names []string
	for i, c := range originals {
		if bytes.Equal(c.Trace.Input(), variations[i].Trace.Input()) {
			names = append(names, c.Name)
		}
	}
	return names
}

// randomFor hashes the seed, so that a student who is shown one variation learns nothing about the others.
func randomFor(seed uint64, name string) gen.Rand {
	hash := sha256.Sum256(fmt.Appendf(nil, "%d %s", seed, name))
	return gen.NewRand(binary.BigEndian.Uint64(hash[:]), binary.BigEndian.Uint64(hash[8:]))
}

// A varier varies one trace.
type varier struct {
	gen.Rand
	track    *cases.Track
	mutants  []reference.Simulator // one for each variant of each mistake
	original *cases.Trace
	exposed  []bool // for each mutant, whether it fails the original
}

// vary changes every quantity that it can. It repeats that if the replies are still those of the original.
func (v *varier) vary(ctx context.Context) *cases.Trace {
	trace := v.original
	for range maxDraws {
		for _, quantity := range []limits.Quantity{limits.BrokerID, limits.RequestID, limits.Name, limits.Offset, limits.Time} {
			// A track has no limit for a quantity that it lacks, or that follows from its commands.
			if _, limited := limits.Of(v.track.ID)[quantity]; limited {
				trace = v.change(ctx, trace, quantity)
			}
		}
		if !bytes.Equal(trace.Output(), v.original.Output()) {
			break
		}
	}
	return trace
}

// change returns the trace with other values of one quantity, or the trace itself if no draw is accepted. The later
// draws keep the header's values, since a program that ignores the header may pass only with those.
func (v *varier) change(ctx context.Context, trace *cases.Trace, quantity limits.Quantity) *cases.Trace {
	for i := 0; i < 2*maxDraws && ctx.Err() == nil; i++ {
		drawn := v.draw(trace, quantity, i >= maxDraws)
		if !bytes.Equal(drawn.Input(), trace.Input()) && v.accepts(drawn) {
			return drawn
		}
	}
	return trace
}

func (v *varier) draw(trace *cases.Trace, quantity limits.Quantity, keepHeader bool) *cases.Trace {
	numbers, limit := limits.Numbers(v.track.ID, trace, quantity), limits.Of(v.track.ID)[quantity]
	var shifts map[int64]int64
	switch quantity {
	case limits.Name:
		return withOtherNames(v.Rand, trace)
	case limits.Time, limits.Offset:
		shifts = shiftAxis(v.Rand, numbers, limit, keepHeader)
	default:
		shifts = shiftIDs(v.Rand, numbers, limit)
	}
	return limits.Replace(v.track.ID, trace, func(n limits.Number) int64 {
		if n.Quantity != quantity {
			return n.Value
		}
		return n.Value + shifts[n.Value]
	})
}

// accepts reports whether a trace may stand for the original.
func (v *varier) accepts(trace *cases.Trace) bool {
	input := trace.Input()
	if _, err := v.track.Parse("a variation", input); err != nil || bytes.Equal(input, v.original.Input()) {
		return false
	}
	omitsSameLines := len(trace.Header()) == len(v.original.Header()) // a dialect omits a line only at its default
	return omitsSameLines && v.track.Open.Fair(trace) == v.track.Open.Fair(v.original) && slices.Equal(v.exposedBy(trace), v.exposed)
}

func (v *varier) exposedBy(trace *cases.Trace) []bool {
	commands := trace.Commands()
	var right []reference.Reply
	reference.Play(v.track.NewPlayer(), &trace.Config, commands, func(_ int, reply *reference.Reply) bool {
		right = append(right, reply.Clone())
		return true
	})
	exposed := make([]bool, len(v.mutants))
	for m, mutant := range v.mutants {
		reference.Play(mutant, &trace.Config, commands, func(i int, reply *reference.Reply) bool {
			exposed[m] = !reply.Equal(&right[i])
			return !exposed[m]
		})
	}
	return exposed
}
