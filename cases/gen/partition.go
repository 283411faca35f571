package gen

import "isrgrade/reference"

// partition tracks by partition refinement which simulated programs a set of traces cannot tell
// apart. Two programs are in the same block if they have printed the same on every trace so far.
// Element i is the number of the block of program i, where programs are numbered as in [programs].
type partition []int

// newPartition returns the partition before any trace has run. No programs have been told apart yet, so the correct program
// and the programs of all mistakes are in one block.
func newPartition(numMistakes int) partition { return make(partition, 1+numMistakes) }

// refine returns the partition after one more trace: it splits each block whose programs print different output on that
// trace. outputs holds the fingerprint of each program's output.
func (p partition) refine(outputs fingerprints) partition {
	refined := make(partition, len(p))
	p.refineInto(refined, outputs)
	return refined
}

// refineInto is like refine, but stores the result in refined. A block gets the number of its first
// program.
func (p partition) refineInto(refined partition, outputs fingerprints) {
	for i := range p {
		refined[i] = i
		for j := i - 1; j >= 0; j-- {
			if p[j] == p[i] && outputs[j] == outputs[i] {
				refined[i] = refined[j]
				break
			}
		}
	}
}

// unseparatedPairs counts the pairs of programs that share a block.
func (p partition) unseparatedPairs() int {
	pairs := 0
	sizes := make([]int, len(p))
	for _, block := range p {
		pairs += sizes[block]
		sizes[block]++
	}
	return pairs
}

// gaps returns the mistakes that share a block with the correct program, and the pairs of mistakes
// that share any other block.
func (p partition) gaps(mistakes []reference.Metadata) (unexposed []reference.Metadata, unseparated []Pair) {
	for i, mistake := range mistakes {
		block := p[programWith(i)]
		if block == p[correctProgram] {
			unexposed = append(unexposed, mistake)
			continue
		}
		for j := i + 1; j < len(mistakes); j++ {
			if p[programWith(j)] == block {
				unseparated = append(unseparated, Pair{mistake, mistakes[j]})
			}
		}
	}
	return unexposed, unseparated
}
