// Package vary makes variations of cases. A variation has the commands of its original, with other broker ids, request
// ids, names, times and offsets. It tests the same thing, so a program that computes its replies passes both or fails both,
// whereas one that has memorized them passes only the original.
//
// The quantities (broker ids, request ids, names, offsets and times) are varied one after another, each in a way that
// keeps the outcome of every comparison that a correct program makes: see axis.go and positions.go for times and
// offsets, and ids.go for ids and names. A wrong program may make other comparisons, so a change is accepted only if
// the trace still exposes the same mistakes of the catalogue.
//
// A variation depends only on the seed and on three properties of the original case: its name, its input, and whether
// it was loaded from a user's file.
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
	"runtime/debug"
	"slices"
	"sync"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/limits"
	"isrgrade/reference"
)

const (
	// maxDraws is the number of random attempts that one method of changing a quantity gets before the next method is
	// tried. It also limits the rounds of varier.vary.
	maxDraws = 8
	// maxIDs is the largest number of different broker ids, or of request ids, that are varied in one trace. The work
	// grows with the square of that number, so a trace with more ids keeps them unchanged.
	maxIDs = 2000
	// maxPoints is the largest number of different times or offsets, including their sums, that the method of axis.go
	// handles, because its work grows faster than the square of that number. A trace with more is varied by the method
	// of positions.go.
	maxPoints = 1000
	// fewValues decides what happens to a user's case whose times or offsets the method of axis.go cannot vary. If the
	// case has more than fewValues different values, the method of positions.go is tried, which may change which of two
	// timeouts or record counts is larger. A smaller case keeps its values, because its author may have chosen them on
	// purpose.
	fewValues = 32
)

// Cases returns a variation of each case, with the name and stage of the original. A case that cannot be varied keeps
// its input; see [Unchanged]. Cases fails only if ctx is done.
func Cases(ctx context.Context, track *cases.Track, originals []cases.Case, seed uint64) ([]cases.Case, error) {
	mutants := mutantsOf(track)
	var all []cases.Case
	for _, c := range originals {
		v := varier{Rand: randomFor(seed, c.Name), track: track, mutants: mutants, original: c.Trace, isUserCase: c.IsLoaded}
		v.exposed, v.input, v.isFair = v.exposedBy(c.Trace), c.Trace.Input(), track.Open.Fair(c.Trace)
		trace := v.vary(ctx)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		v.collectGarbage()
		all = append(all, cases.Case{Name: c.Name, Stage: c.Stage, Trace: withComments(trace, c)})
		v.collectGarbage()
	}
	return all, nil
}

// mutantsOf returns each variant of each mistake in a track's catalogue.
func mutantsOf(track *cases.Track) []reference.Mutation {
	var mutants []reference.Mutation
	for entry := range track.Catalogue {
		for variant := range track.Variants[entry] {
			mutants = append(mutants, reference.Mutation{Entry: entry, Variant: variant})
		}
	}
	return mutants
}

// Unchanged returns the names of the cases that could not be varied, so that the variation has the same input as the
// original. The argument variations is what [Cases] returned for originals.
func Unchanged(originals, variations []cases.Case) []string {
	var names []string
	for i, c := range originals {
		if bytes.Equal(c.Trace.Input(), variations[i].Trace.Input()) {
			names = append(names, c.Name)
		}
	}
	return names
}

// QuantityUnchanged reports whether varying a case failed to change one quantity, such as its times: all values of the quantity are
// the same in the variation as in the original. It reports false if no value is above 1, because 0 and 1 are not meant
// to change.
func QuantityUnchanged(track *cases.Track, original, variation *cases.Trace, quantity limits.Quantity) bool {
	if _, limited := limits.Of(track.ID)[quantity]; !limited {
		return false
	}
	numbers := limits.Numbers(track.ID, original, quantity)
	hasLarger := slices.ContainsFunc(numbers, func(n limits.Number) bool { return n.Value > 1 })
	return hasLarger && slices.Equal(numbers, limits.Numbers(track.ID, variation, quantity))
}

// randomFor returns the random number generator for the case or purpose with the given name. It hashes the seed
// together with the name, so that a student who is shown one variation learns nothing about the others.
func randomFor(seed uint64, name string) gen.Rand {
	hash := sha256.Sum256(fmt.Appendf(nil, "%d %s", seed, name))
	return gen.NewRand(binary.BigEndian.Uint64(hash[:]), binary.BigEndian.Uint64(hash[8:]))
}

// A varier makes variations of one trace, the original. A variation is the same case with other numbers.
type varier struct {
	gen.Rand
	track      *cases.Track
	mutants    []reference.Mutation // one for each variant of each mistake
	original   *cases.Trace
	isUserCase bool   // whether the original was loaded from a user's file, rather than built in or generated
	exposed    []bool // for each mutant, whether it fails the original
	input      []byte // the input of the original
	isFair     bool   // whether the original's replies depend on nothing that its dialect leaves unspecified
}

// vary returns a variation of v.original, in which it has changed every quantity that it can. If the expected replies
// are still those of the original, a memorized answer would pass, so it changes the quantities again, up to maxDraws
// times in all.
func (v *varier) vary(ctx context.Context) *cases.Trace {
	trace := v.original
	for range maxDraws {
		for _, quantity := range []limits.Quantity{limits.BrokerID, limits.RequestID, limits.Name, limits.Offset, limits.Time} {
			// Skip a quantity for which the track has no limit. Either the track does not use it, or its values follow
			// from the commands and cannot be chosen, as with the offsets of the track failover.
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

// change returns a copy of the trace with other values of one quantity. It tries each method several times, and takes
// the first random result that v.accepts approves. If there is none, it returns the trace itself.
func (v *varier) change(ctx context.Context, trace *cases.Trace, quantity limits.Quantity) *cases.Trace {
	v.collectGarbage()
	input := trace.Input()
	for _, draw := range v.methods(trace, quantity) {
		for i := 0; i < maxDraws && ctx.Err() == nil; i++ {
			v.collectGarbage()
			drawn := draw()
			v.collectGarbage()
			if drawn != nil && v.accepts(drawn, input) {
				return drawn
			}
		}
	}
	return trace
}

// collectGarbage frees the memory of the last step of the work, if the trace is long. Each step needs several times the
// size of the trace. The collector would often run in the middle of one, and then let the heap grow to twice as much.
func (v *varier) collectGarbage() {
	const longTrace = 20_000 // commands
	if len(v.original.Steps) > longTrace {
		debug.FreeOSMemory()
	}
}

// A method returns a copy of a trace with new, random values of one quantity. It may return nil if the values happen to
// stay the same.
type method func() *cases.Trace

// A shifter returns the amount that a variation adds to a number of the trace. A nil shifter means that no number
// changes.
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
	// Each value is a point. If the values alone are too many, the sums, which take much memory, are not needed.
	var sums [][3]int64
	values := valuesOf(numbers)
	points := values
	if len(values) <= maxPoints {
		sums = limits.Sums(numbers)
		points = pointsOf(sums)
	}
	if len(points) <= maxPoints {
		// First try to vary all values, and then all but those of the header. The fallback is for a case in which
		// changing the header changes which mistakes are exposed: a program that ignores the header may pass only with
		// the original values.
		for _, keepHeader := range []bool{false, true} {
			axis := sync.OnceValue(func() *axis { return newAxis(numbers, sums, points, limit, keepHeader) })
			methods = append(methods, func() *cases.Trace { return v.shifted(trace, quantity, byValue(axis().walk(v.Rand, limit))) })
		}
	}
	// The method of positions.go may change which of two timeouts or record counts is larger. A built-in case uses it
	// only if the case is too large for the method of axis.go, because the measurements of how well variations test a
	// program were made with that order preserved. For a user's case, see fewValues.
	if len(points) > maxPoints || v.isUserCase && len(values) > fewValues {
		methods = append(methods, func() *cases.Trace {
			// The numbers and positions of a long trace are as large as the trace, so they are not kept between draws.
			positions := newPositions(limits.Numbers(v.track.ID, trace, quantity), limit)
			return v.shifted(trace, quantity, positions.walk(v.Rand))
		})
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

// accepts reports whether a randomly changed trace is a usable variation. Its input must be valid, and must differ from
// the original's and from previous, the input before this change. It must also test the same things as the original:
// omit as many header lines, agree on whether it depends on unspecified behavior, and expose the same mistakes.
func (v *varier) accepts(trace *cases.Trace, previous []byte) bool {
	input := trace.Input()
	if bytes.Equal(input, previous) || bytes.Equal(input, v.input) || !v.isValid(input) {
		return false
	}
	// A dialect can omit a header line only while the line has its default value, so changing that value adds a line.
	omitsSameLines := len(trace.Header()) == len(v.original.Header())
	return omitsSameLines && v.track.Open.Fair(trace) == v.isFair && slices.Equal(v.exposedBy(trace), v.exposed)
}

// isValid reports whether an input can be parsed, without keeping its commands.
func (v *varier) isValid(input []byte) bool {
	reader := cases.NewReader(v.track.Model, "a variation", bytes.NewReader(input))
	if _, err := reader.Header(); err != nil {
		return false
	}
	for reader.Next() {
	}
	return reader.Err() == nil
}

// exposedBy reports, for each mutant in v.mutants, whether its replies to the trace differ from the reference's.
func (v *varier) exposedBy(trace *cases.Trace) []bool {
	right := make([]reference.Reply, len(trace.Steps))
	// One simulator serves for all programs, because its state can be as large as the trace.
	simulator := v.track.NewSimulator()
	for i, reply := range trace.Play(simulator) {
		right[i] = reply.Clone()
	}
	exposed := make([]bool, len(v.mutants))
	for m, mutant := range v.mutants {
		v.track.Remake(simulator, mutant)
		for i, reply := range trace.Play(simulator) {
			if !reply.Equal(&right[i]) {
				exposed[m] = true
				break
			}
		}
	}
	return exposed
}
