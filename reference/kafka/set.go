package kafka

import (
	"iter"
	"math/bits"
)

// Set is a bit set of brokers. Bit i stands for the broker at index i in Config.Brokers.
type Set uint64

// SetOf returns the set of the brokers with the given indices in Config.Brokers.
func SetOf(brokers ...int) Set {
	var set Set
	for _, broker := range brokers {
		set |= 1 << broker
	}
	return set
}

// Has reports whether broker is in s.
func (s Set) Has(broker int) bool { return s>>broker&1 == 1 }

// With returns s with broker added.
func (s Set) With(broker int) Set { return s | 1<<broker }

// Without returns the brokers of s that are not in the set others.
func (s Set) Without(others Set) Set { return s &^ others }

// Size counts the brokers in the set.
func (s Set) Size() int64 { return int64(bits.OnesCount64(uint64(s))) }

// Each iterates over the brokers in s by ascending index.
func (s Set) Each() iter.Seq[int] {
	return func(yield func(int) bool) {
		for rest := uint64(s); rest != 0; rest &= rest - 1 {
			if !yield(bits.TrailingZeros64(rest)) {
				return
			}
		}
	}
}

// followers is like Each, but skips the leader.
func (s Set) followers() iter.Seq[int] { return s.Without(1 << Leader).Each() }
