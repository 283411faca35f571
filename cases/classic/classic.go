// Package classic says which mistakes of a track matter most to an instructor.
package classic

import (
	"cmp"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Count is the number of mistakes that count as a track's classic ones.
const Count = 7

// First returns the mistakes of a track. First come those that have a common name or that the lesson mentions,
// and then the most frequent others.
func First(track *cases.Track) []reference.Metadata {
	rank := func(m reference.Metadata) int64 { return reference.Bit(m.Lesson || m.CommonName != "") }
	return slices.SortedStableFunc(slices.Values(track.Names()), func(a, b reference.Metadata) int {
		return cmp.Or(cmp.Compare(rank(b), rank(a)), cmp.Compare(b.Prior, a.Prior))
	})
}
