package reference

import "math/bits"

// NumberSet is a sparse bit set. It stores 64 consecutive numbers per entry, so the
// mostly consecutive ids of a long trace take little memory.
// The key is number>>6, and the number's bit in the value is number&63.
type NumberSet map[int64]uint64

// Has reports whether the number is in the set.
func (s NumberSet) Has(number int64) bool { return s[number>>6]>>(number&63)&1 == 1 }

// Add puts the number into the set.
func (s NumberSet) Add(number int64) { s[number>>6] |= 1 << (number & 63) }

// Len counts the numbers.
func (s NumberSet) Len() int {
	n := 0
	for _, block := range s {
		n += bits.OnesCount64(block)
	}
	return n
}
