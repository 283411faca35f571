package gen

import (
	"iter"
	"math/bits"
)

// fault is a possible bug in a program, known in state machine testing as a transfer fault: one
// transition prints the correct reply, but leaves one field of the program's state wrong.
type fault struct {
	// transition identifies the command that triggers the fault and the state in which it arrives; see examGraph.transition.
	transition int32
	corruption int32 // which field is wrong and by how much: an index into pairAutomaton.corruptions
}

// faultCoverage records the progress of the exam's traces on all faults. A trace triggers a fault
// by taking its transition. The fault is then pending until a reply reveals the wrong state, which
// exposes the fault, or until no reply can do so any more.
type faultCoverage struct {
	// observable has a row for each node (state) of the examGraph and a column for each corruption. A bit is
	// set if some later reply can reveal that corruption of that node's state.
	observable bitMatrix
	// exposed and pending have a row for each transition and a column for each corruption.
	exposed, pending bitMatrix
	needed           int // how many more faults the exam must expose
}

// newFaultCoverage returns a faultCoverage in which no fault is exposed yet. Of the faults that some trace can expose, the
// exam must expose perMille thousandths.
func newFaultCoverage(pairs *pairAutomaton, perMille int) *faultCoverage {
	g, numCorruptions := pairs.graph, len(pairs.corruptions)
	c := &faultCoverage{
		observable: newBitMatrix(len(g.Nodes), numCorruptions),
		exposed:    newBitMatrix(g.numTransitions(), numCorruptions),
		pending:    newBitMatrix(g.numTransitions(), numCorruptions),
	}
	for node := range int32(len(g.Nodes)) {
		for corruption := range numCorruptions {
			if pairs.isSeparable(pairs.corrupted(node, corruption)) {
				c.observable.set(node, int32(corruption))
			}
		}
	}
	c.needed = c.countObservable(g) * perMille / 1000
	return c
}

// countObservable counts the faults that some trace can expose.
func (c *faultCoverage) countObservable(g *examGraph) int {
	counted := make([]bool, g.numTransitions())
	count := 0
	for node, successors := range g.Edges {
		for step, to := range successors {
			transition := g.transition(int32(node), step)
			if to == none || counted[transition] {
				continue
			}
			counted[transition] = true
			for i := range c.observable.wordsPerRow {
				count += bits.OnesCount64(c.observable.word(to, i))
			}
		}
	}
	return count
}

// untriggered yields the faults of a transition that are still to be tested: those that some reply can reveal, and that are
// neither exposed nor pending. to is the node that the transition leads to. It yields nothing once enough faults are
// exposed.
func (c *faultCoverage) untriggered(transition, to int32) iter.Seq[fault] {
	return func(yield func(fault) bool) {
		if c.needed <= 0 {
			return
		}
		for i := range c.observable.wordsPerRow {
			word := c.observable.word(to, i) &^ c.exposed.word(transition, i) &^ c.pending.word(transition, i)
			for ; word != 0; word &= word - 1 { // visit each set bit, lowest first
				if !yield(fault{transition, int32(i*wordBits + bits.TrailingZeros64(word))}) {
					return
				}
			}
		}
	}
}

func (c *faultCoverage) trigger(f fault) { c.pending.set(f.transition, f.corruption) }

// expose marks pending faults as exposed.
func (c *faultCoverage) expose(faults []fault) {
	for _, f := range faults {
		c.pending.unset(f.transition, f.corruption)
		c.exposed.set(f.transition, f.corruption)
	}
	c.needed -= len(faults)
}

// abandon gives up on pending faults, so that a later step can trigger them again.
func (c *faultCoverage) abandon(faults []fault) {
	for _, f := range faults {
		c.pending.unset(f.transition, f.corruption)
	}
}
