package gen

import "isrgrade/reference"

// groups partitions a list of programs: two programs are in the same group if they have printed the
// same on every trace so far. Element i is the group number of program i. Program 0 is the correct
// one, and program m+1 has mistake m.
type groups []int

// together returns the partition with all programs in one group.
func together(programs int) groups { return make(groups, programs) }

// split returns the finer partition that results from one more trace. prints holds the hash of each
// program's output on that trace.
func (g groups) split(prints []fingerprint) groups {
	finer := make(groups, len(g))
	g.splitInto(finer, prints)
	return finer
}

// splitInto is like split, but stores the new partition in finer. It returns the number of pairs of
// programs that still share a group.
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

// pairs counts the pairs of programs that share a group.
func (g groups) pairs() int {
	pairs := 0
	sizes := make([]int, len(g))
	for _, group := range g {
		pairs += sizes[group]
		sizes[group]++
	}
	return pairs
}

// remaining returns the mistakes whose programs are still in the same group as the correct program.
// It also returns each pair of mistakes that share any other group.
func (g groups) remaining(catalogue []reference.Metadata) (survivors []reference.Metadata, unseparated []Pair) {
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
