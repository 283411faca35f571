package gen

import "isrgrade/reference"

// groups partitions programs by their output so far. groups[i] is the group of program i,
// numbered by first appearance.
type groups []int

// together returns the partition with all programs in one group.
func together(programs int) groups { return make(groups, programs) }

// split returns the groups after one more trace.
func (g groups) split(prints []fingerprint) groups {
	finer := make(groups, len(g))
	g.splitInto(finer, prints)
	return finer
}

// splitInto is split without allocation; it returns how many pairs of programs
// are still together.
func (g groups) splitInto(finer groups, prints []fingerprint) (pairs int) {
	next := 0
	for i := range g {
		finer[i] = -1
		for j := i - 1; j >= 0 && finer[i] < 0; j-- {
			if g[j] == g[i] && prints[j] == prints[i] {
				finer[i] = finer[j]
			}
		}
		if finer[i] < 0 {
			finer[i] = next
			next++
		}
	}
	return finer.pairs()
}

// pairs counts the pairs of programs that are still together.
func (g groups) pairs() int {
	pairs := 0
	sizes := make([]int, len(g))
	for _, group := range g {
		pairs += sizes[group]
		sizes[group]++
	}
	return pairs
}

// remaining returns the mistakes that are not distinguished from the correct program, and
// the pairs of other mistakes that are not distinguished from each other.
func (g groups) remaining(catalogue []reference.Words) (survivors []reference.Words, unseparated []Pair) {
	for i, mistake := range catalogue {
		if g[i+1] == g[right] {
			survivors = append(survivors, mistake)
			continue
		}
		for j := i + 1; j < len(catalogue); j++ {
			if g[j+1] == g[i+1] {
				unseparated = append(unseparated, Pair{mistake, catalogue[j]})
			}
		}
	}
	return survivors, unseparated
}
