// Package ranking says which mistakes of a track matter most to an instructor.
package ranking

import (
	"cmp"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Main is the number of a track's main mistakes, which are the first of its ranking.
const Main = 7

// Of returns the mistakes of a track. First come the classic ones and those that the lesson mentions,
// and then the most frequent others.
func Of(track *cases.Track) []reference.Metadata {
	rank := func(m reference.Metadata) int64 { return reference.Bit(m.Lesson || m.CommonName != "") }
	return slices.SortedStableFunc(slices.Values(track.Names()), func(a, b reference.Metadata) int {
		return cmp.Or(cmp.Compare(rank(b), rank(a)), cmp.Compare(b.Prior, a.Prior))
	})
}
