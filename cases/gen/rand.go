package gen

import "math/rand/v2"

// Rand is a seeded source of random choices that gives the same results in every Go release. It
// uses the PCG generator, whose output is fully specified, and turns that output into choices with
// its own code. A change to that code requires a new [Version].
type Rand struct{ source *rand.PCG }

// NewRand returns a source for the given seed. Different values of stream give independent
// sequences for the same seed.
func NewRand(seed, stream uint64) Rand { return Rand{rand.NewPCG(seed, stream)} }

// Below returns a number from 0 to n-1; n must be positive. The modulo bias is less than
// one in 2^32 for any n used here.
func (r Rand) Below(n int) int { return int(r.source.Uint64() % uint64(n)) }

// Between returns a number from low to high, both included.
func (r Rand) Between(low, high int) int { return low + r.Below(high-low+1) }

// OneIn returns true with probability 1/n.
func (r Rand) OneIn(n int) bool { return r.Below(n) == 0 }

// Pick returns one of the values.
func (r Rand) Pick[T any](from []T) T { return from[r.Below(len(from))] }

// Shuffle reorders the values in place, from the last to the first.
func (r Rand) Shuffle[T any](values []T) {
	for i := len(values) - 1; i > 0; i-- {
		j := r.Below(i + 1)
		values[i], values[j] = values[j], values[i]
	}
}
