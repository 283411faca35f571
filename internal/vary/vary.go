// Package vary makes variations of cases. A variation has the commands of its original, with other broker ids, request
// ids, names, times and offsets. It tests the same thing, so a program that computes its replies passes both or fails both,
// whereas one that has memorized them passes only the original.
//
// Each quantity is varied in turn, in a way that keeps the outcome of every comparison that a right program makes: see
// axis.go and positions.go for times and offsets, and ids.go for ids and names. A wrong program may make other
// comparisons, so a change is accepted only if the trace still exposes the same mistakes of the catalogue.
//
// A variation depends only on the seed and on its original: the name, the input, and whether it is the user's own.
//
// The package also makes edited cases, which have another sequence of commands; see edit.go.
package vary

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"sync"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/internal/limits"
	"isrgrade/reference"
)

const (
	// maxDraws is how often a change is drawn before a smaller one is tried.
	maxDraws = 8
	// maxIDs limits the different ids of one kind, because the work grows with their square. A trace that has more keeps them.
	maxIDs = 2000
	// maxPoints limits the points of an axis, because the work grows faster than their square. With more, only positions are varied.
	maxPoints = 1000
	// fewValues is the number of different values up to which a quantity is rather kept than varied by positions alone. The
	// author of such a case may have chosen each length, and the order of the lengths, on purpose.
	fewValues = 32
)

// Cases returns a variation of each case, with the name and stage of the original. A case that cannot be varied keeps
// its input; see [Unchanged]. The error is that of ctx.
func Cases(ctx context.Context, track *cases.Track, originals []cases.Case, seed uint64) ([]cases.Case, error) {
	mutants := mutantsOf(track)
	var all []cases.Case
	for _, c := range originals {
		v := varier{Rand: randomFor(seed, c.Name), track: track, mutants: mutants, original: c.Trace, isUsers: c.IsLoaded}
		v.exposed, v.input, v.isFair = v.exposedBy(c.Trace), c.Trace.Input(), track.Open.Fair(c.Trace)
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

// Kept reports whether a variation has all the values that its original has of a quantity, although some are above 1.
// The values 0 and 1 are never meant to change.
func Kept(track *cases.Track, original, variation *cases.Trace, quantity limits.Quantity) bool {
	if _, limited := limits.Of(track.ID)[quantity]; !limited {
		return false
	}
	numbers := limits.Numbers(track.ID, original, quantity)
	hasLarger := slices.ContainsFunc(numbers, func(n limits.Number) bool { return n.Value > 1 })
	return hasLarger && slices.Equal(numbers, limits.Numbers(track.ID, variation, quantity))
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
	isUsers  bool   // whether the original is the user's own
	exposed  []bool // for each mutant, whether it fails the original
	input    []byte // the original's
	isFair   bool   // whether the original is fair in its dialect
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

// change returns the trace with other values of one quantity, or the trace itself if no draw is accepted.
func (v *varier) change(ctx context.Context, trace *cases.Trace, quantity limits.Quantity) *cases.Trace {
	input := trace.Input()
	for _, draw := range v.methods(trace, quantity) {
		for i := 0; i < maxDraws && ctx.Err() == nil; i++ {
			if drawn := draw(); drawn != nil && v.accepts(drawn, input) {
				return drawn
			}
		}
	}
	return trace
}

// A method draws a trace with other values of one quantity. It may return nil if it has drawn the same values.
type method func() *cases.Trace

// A shifter returns what to add to a number. A nil shifter adds nothing.
type shifter func(limits.Number) int64

func byValue(shifts map[int64]int64) shifter {
	for shift := range maps.Values(shifts) {
		if shift != 0 {
			return func(n limits.Number) int64 { return shifts[n.Value] }
		}
	}
	return nil
}

// methods returns the ways to change a quantity, in the order in which they are tried.
func (v *varier) methods(trace *cases.Trace, quantity limits.Quantity) []method {
	if quantity == limits.Name {
		rename := func() *cases.Trace { return withOtherNames(v.Rand, trace) }
		return []method{rename, rename}
	}
	numbers, limit := limits.Numbers(v.track.ID, trace, quantity), limits.Of(v.track.ID)[quantity]
	if quantity != limits.Time && quantity != limits.Offset {
		moveIDs := func() *cases.Trace { return v.shifted(trace, quantity, byValue(shiftIDs(v.Rand, numbers, limit))) }
		return []method{moveIDs, moveIDs}
	}
	var methods []method
	sums := limits.Sums(numbers)
	points := pointsOf(sums)
	if len(points) <= maxPoints {
		// The second method keeps the header's values, since a program that ignores the header may pass only with those.
		for _, keepHeader := range []bool{false, true} {
			axis := sync.OnceValue(func() *axis { return newAxis(numbers, sums, points, limit, keepHeader) })
			methods = append(methods, func() *cases.Trace { return v.shifted(trace, quantity, byValue(axis().walk(v.Rand, limit))) })
		}
	}
	// A built-in case keeps the order of its lengths at any price, because the strength of its variations was measured that way.
	if len(points) > maxPoints || v.isUsers && len(valuesOf(numbers)) > fewValues {
		positions := sync.OnceValue(func() *positions { return newPositions(numbers, limit) })
		methods = append(methods, func() *cases.Trace { return v.shifted(trace, quantity, positions().walk(v.Rand)) })
	}
	return methods
}

// valuesOf returns the different values of the numbers, in ascending order.
func valuesOf(numbers []limits.Number) []int64 {
	values := make([]int64, len(numbers))
	for i, n := range numbers {
		values[i] = n.Value
	}
	return distinct(values)
}

// shifted returns the trace with the numbers of one quantity shifted, or nil if shift is nil.
func (v *varier) shifted(trace *cases.Trace, quantity limits.Quantity, shift shifter) *cases.Trace {
	if shift == nil {
		return nil
	}
	return limits.Replace(v.track.ID, trace, func(n limits.Number) int64 {
		if n.Quantity != quantity {
			return n.Value
		}
		return n.Value + shift(n)
	})
}

// accepts reports whether a trace may stand for the original, and differs from the input that it was drawn from.
func (v *varier) accepts(trace *cases.Trace, previous []byte) bool {
	input := trace.Input()
	if bytes.Equal(input, previous) || bytes.Equal(input, v.input) {
		return false
	}
	if _, err := v.track.Parse("a variation", input); err != nil {
		return false
	}
	omitsSameLines := len(trace.Header()) == len(v.original.Header()) // a dialect omits a line only at its default
	return omitsSameLines && v.track.Open.Fair(trace) == v.isFair && slices.Equal(v.exposedBy(trace), v.exposed)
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
